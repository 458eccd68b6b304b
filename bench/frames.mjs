// Frame times of the page while a script pans and zooms a large cluster. Run by `make bench`; needs dist/porthole.html.
// usage: node bench/frames.mjs FILE FRAMES
import { pathToFileURL } from 'node:url';
import { chromium } from 'playwright-core';

const FILE = process.argv[2];
const FRAMES = Number(process.argv[3]);

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: ['--no-sandbox', '--disable-background-networking'],
});
try {
  const page = await browser.newPage({ viewport: { width: 1920, height: 1080 } });
  await page.goto(pathToFileURL('dist/porthole.html').href);
  const start = performance.now();
  await page.locator('input[type=file]').setInputFiles(FILE);
  await page.locator('.dg-canvas').waitFor({ timeout: 300_000 });
  console.log(
    `Chromium ${browser.version()}, 1920 x 1080; text to picture ${((performance.now() - start) / 1000).toFixed(1)} s; ${FRAMES} frames a view, half panned, half zoomed`,
  );
  for (const view of ['architecture', 'nodes', 'traffic', 'workloads']) {
    const clicked = performance.now();
    await page.locator(`#tab-${view}`).click();
    await page.locator(`#tab-${view}[aria-current=page]`).waitFor();
    await page.locator('.dg-canvas').waitFor({ timeout: 120_000 });
    const shown = performance.now() - clicked;
    await page.waitForTimeout(1_000);
    const { times, elements } = await page.evaluate(frames, FRAMES);
    times.sort((a, b) => a - b);
    const at = (share) => times[Math.min(times.length - 1, Math.floor(times.length * share))].toFixed(1);
    console.log(
      `${view.padEnd(14)}shown after ${shown.toFixed(0).padStart(5)} ms   median ${at(0.5).padStart(6)} ms   p95 ${at(0.95).padStart(6)} ms   ${elements} live elements`,
    );
  }
} finally {
  await browser.close();
}

// Runs in the page: one step of the hand a frame, and the time from frame to frame.
function frames(count) {
  const canvas = document.querySelector('.dg-canvas');
  const box = canvas.getBoundingClientRect();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const pointer = (type, dx) =>
    canvas.dispatchEvent(new PointerEvent(type, { bubbles: true, pointerId: 1, button: 0, buttons: 1, clientX: x + dx, clientY: y + dx / 3 }));
  return new Promise((done) => {
    const times = [];
    let before;
    let frame = 0;
    const step = (now) => {
      if (before !== undefined) times.push(now - before);
      before = now;
      frame += 1;
      if (frame === 1) pointer('pointerdown', 0);
      else if (frame < count / 2) pointer('pointermove', Math.sin(frame / 8) * 300);
      else if (frame === count / 2) pointer('pointerup', 0);
      else canvas.dispatchEvent(new WheelEvent('wheel', { bubbles: true, cancelable: true, clientX: x, clientY: y, deltaY: frame < count * 0.8 ? -60 : 60 }));
      if (frame < count) requestAnimationFrame(step);
      else done({ times, elements: document.querySelectorAll('.diagram *').length });
    };
    requestAnimationFrame(step);
  });
}
