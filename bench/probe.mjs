// Code that runs inside the page, so that the times do not include the browser driver's delays.

/**
 * Playwright sends this function to the page as text, so it must not refer to anything outside itself.
 * @param {number} quietMs a diagram that has not changed for this long is finished; it must exceed the slowest layout
 */
export function createProbe(quietMs) {
  const TIMEOUT_MS = 120_000;

  /** @type {PerformanceEntry[]} */
  const longTasks = [];
  const observer = new PerformanceObserver((list) => longTasks.push(...list.getEntries()));
  observer.observe({ type: 'longtask' });
  if (!PerformanceObserver.supportedEntryTypes.includes('longtask')) throw new Error('this browser does not report long tasks');

  const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
  const surface = () => document.querySelector('.stage-view .dg-canvas');
  const camera = () => surface()?.getAttribute('viewBox') ?? surface()?.getAttribute('data-view-box');
  const content = () => surface()?.closest('.diagram')?.textContent;

  /** Whether the diagram has shapes or, if it is a canvas, pixels of several colours. */
  function isDrawn() {
    const element = surface();
    if (!(element instanceof HTMLCanvasElement)) return Boolean(element?.querySelector('.dg-part'));
    // Reading from a copy leaves the browser's way of drawing the original as it is.
    const copy = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(200, 200).getContext('2d'));
    copy.drawImage(element, 0, 0, 200, 200);
    return new Set(new Uint32Array(copy.getImageData(0, 0, 200, 200).data.buffer)).size > 2;
  }

  /** Milliseconds from `start` until the last change of a new diagram is on the screen. @param {number} start @param {unknown} oldContent */
  async function untilPainted(start, oldContent) {
    let [shown, paintedAt, changed] = ['', start, false];
    while (performance.now() - start < TIMEOUT_MS) {
      await nextFrame();
      // A frame begins only after the one before it has been painted.
      if (changed) paintedAt = performance.now();
      const text = content();
      const current = camera() && text !== oldContent ? `${camera()} ${text}` : '';
      [changed, shown] = [current !== shown, current];
      if (shown && !changed && performance.now() - paintedAt > quietMs) {
        if (isDrawn()) return paintedAt - start;
        throw new Error('the diagram is blank');
      }
    }
    throw new Error('no new diagram appeared');
  }

  /** @type {Promise<number>} */
  const firstDiagram = new Promise((resolve) => {
    addEventListener('change', (event) => resolve(untilPainted(event.timeStamp, undefined)), { capture: true, once: true });
  });

  return {
    /** Milliseconds from choosing a file to its diagram. */
    firstDiagram: () => firstDiagram,

    /** Milliseconds from a click on an element, or the choice of a `value` in it, to the new diagram. @param {string} selector @param {string} [value] */
    async change(selector, value) {
      // Long tasks are not reported for code that the driver calls directly.
      await new Promise((resolve) => setTimeout(resolve));
      const control = /** @type {HTMLElement} */ (document.querySelector(selector));
      const [oldContent, start] = [content(), performance.now()];
      if (value === undefined) control.click();
      else Object.assign(control, { value }).dispatchEvent(new Event('change', { bubbles: true }));
      return untilPainted(start, oldContent);
    },

    /** Zooms in, so that there is room to pan, then drags the diagram one step a frame. Returns the frames' durations. @param {number} frames */
    async pan(frames) {
      const element = /** @type {Element} */ (surface());
      const box = element.getBoundingClientRect();
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
      /** @param {string} type @param {number} angle */
      const pointer = (type, angle) => {
        const position = { clientX: x + 150 * Math.sin(angle), clientY: y + 80 * Math.cos(angle) };
        element.dispatchEvent(new PointerEvent(type, { bubbles: true, pointerId: 1, button: 0, buttons: 1, ...position }));
      };
      for (let step = 0; step < 4; step++) {
        await nextFrame();
        element.dispatchEvent(new WheelEvent('wheel', { bubbles: true, cancelable: true, ctrlKey: true, clientX: x, clientY: y, deltaY: -60 }));
      }
      await new Promise((resolve) => setTimeout(resolve, quietMs));
      pointer('pointerdown', 0);
      const [starts, cameras] = [[await nextFrame()], new Set()];
      for (let frame = 1; frame <= frames; frame++) {
        pointer('pointermove', frame / 8);
        starts.push(await nextFrame());
        // The page may move the diagram with a transform while it is dragged.
        cameras.add(`${camera()} ${surface()?.getAttribute('style')}`);
      }
      pointer('pointerup', frames / 8);
      await new Promise((resolve) => setTimeout(resolve, quietMs));
      if (cameras.size < frames / 2) throw new Error(`the diagram moved in only ${cameras.size} of ${frames} frames`);
      return starts.slice(1).map((start, at) => start - starts[at]);
    },

    /** Milliseconds of the longest task since the last call, or 0 if none took 50 ms. */
    takeLongestTask: () => Math.max(0, ...[...longTasks.splice(0), ...observer.takeRecords()].map((task) => task.duration)),
  };
}
