// Compares a screenshot of each main diagram with a recorded one, coarsely.
//
// The snapshots of tests/diagrams/ cover positions. This test catches rendering faults: a missing theme colour, a CSS rule that no longer
// applies, or missing shapes. Screenshots are averaged over squares of 16 pixels, so that another font or Chromium version does not matter.
// After an intended change, run `INSTA_UPDATE=always node --test tests/browser/pictures.test.mjs` and check tests/browser/pictures/.
import assert from 'node:assert/strict';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { test } from 'node:test';
import { openPage, paste, watchedPage } from './browser.mjs';
import { corpus } from './corpus.mjs';
import { showView, together } from './lesson.mjs';

const SQUARE = 16;
const DIFFERENT = 16; // of 255, in any channel
const ALLOWED = 0.01; // of all squares: another font changes at most 0.8%, missing edges or icons 2%

const recorded = new URL('pictures/', import.meta.url);
const found = new URL('../../target/pictures/', import.meta.url);

const cluster = await corpus('04-node-notready');
const bookshop = await readFile(new URL('../../crates/teach/src/examples/bookshop.txt', import.meta.url), 'utf8');
const shots = [
  { name: 'architecture', text: together, view: 'architecture' },
  { name: 'architecture-dark', text: together, view: 'architecture', colorScheme: 'dark' },
  { name: 'architecture-lost-node', text: cluster, view: 'architecture' },
  { name: 'nodes', text: await corpus('01-healthy-kubeadm-calico'), view: 'nodes' },
  { name: 'map', text: bookshop, view: 'architecture' },
  { name: 'timeline', text: cluster, view: 'timeline' },
];

for (const { name, text, view, colorScheme } of shots) {
  test(`the picture looks as recorded: ${name}`, async (t) => {
    const { page } = await openPage(t, { colorScheme, viewport: { width: 1440, height: 900 } });
    await paste(page, text);
    await showView(page, view);
    await page.locator('.dg-canvas .dg-part').first().waitFor();
    await page.mouse.move(0, 0);
    // Wait for transitions and camera movement to finish.
    await page.waitForTimeout(500);
    const png = await page.locator('.dg-window').screenshot();
    const { page: judge } = await watchedPage(t, { lang: 'en-US' });
    const now = await judge.evaluate(squares, { png: png.toString('base64'), size: SQUARE });
    if (process.env.INSTA_UPDATE === 'always') {
      await mkdir(recorded, { recursive: true });
      await writeFile(new URL(`${name}.png`, recorded), Buffer.from(now.small, 'base64'));
      return;
    }
    const before = await judge.evaluate(squares, { png: await readFile(new URL(`${name}.png`, recorded), 'base64'), size: 1 });
    const differing = now.pixels.filter((it, i) => it.some((value, channel) => Math.abs(value - (before.pixels[i]?.[channel] ?? -99)) > DIFFERENT)).length;
    const share = differing / now.pixels.length;
    t.diagnostic(`${differing} of ${now.pixels.length} squares differ`);
    if (share > ALLOWED || now.pixels.length !== before.pixels.length) {
      await mkdir(found, { recursive: true });
      await writeFile(new URL(`${name}.png`, found), png);
      assert.fail(
        `${differing} of ${now.pixels.length} squares differ from tests/browser/pictures/${name}.png. Look at target/pictures/${name}.png; if it is right, run this with INSTA_UPDATE=always`,
      );
    }
  });
}

// Runs in an empty page. Returns the mean colour of every square of an image, also as a small PNG.
async function squares({ png, size }) {
  const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob());
  const canvas = new OffscreenCanvas(image.width, image.height);
  const context = canvas.getContext('2d', { willReadFrequently: true });
  context.drawImage(image, 0, 0);
  const [across, down] = [Math.floor(image.width / size), Math.floor(image.height / size)];
  const pixels = [];
  const small = new ImageData(across, down);
  for (let y = 0; y < down; y++) {
    for (let x = 0; x < across; x++) {
      const { data } = context.getImageData(x * size, y * size, size, size);
      const sum = [0, 0, 0];
      for (let i = 0; i < data.length; i += 4) for (let c = 0; c < 3; c++) sum[c] += data[i + c];
      const mean = sum.map((it) => Math.round(it / (size * size)));
      pixels.push(mean);
      small.data.set([...mean, 255], (y * across + x) * 4);
    }
  }
  const out = new OffscreenCanvas(across, down);
  out.getContext('2d').putImageData(small, 0, 0);
  const bytes = new Uint8Array(await (await out.convertToBlob()).arrayBuffer());
  return { pixels, small: btoa(String.fromCharCode(...bytes)) };
}
