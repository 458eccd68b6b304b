// Starts the page: checks what it needs, unpacks the WebAssembly in this document and runs it.
// Old syntax on purpose: a browser that is too old must still understand the part that says so.
(function () {
  'use strict';
  const element = function (id) {
    return document.getElementById(id);
  };
  // Taken now, since the page may remove any element later; the glue is also the first part of the worker's script.
  const notice = element('boot-notice'),
    detail = element('boot-detail');
  const glue = element('glue').textContent,
    stub = element('worker').textContent;
  // As it was before the page drew anything, for pages that are handed on.
  const blank = element('app').cloneNode(true),
    title = document.title;
  let started = false,
    shown = false;

  // Shows one of the notices that stand in the document. The first reason is the one that counts.
  function show(why, text) {
    if (shown) return;
    shown = true;
    const parts = notice.querySelectorAll('[data-why]');
    for (let i = 0; i < parts.length; i++) parts[i].hidden = parts[i].getAttribute('data-why') !== why;
    detail.textContent = text;
    if (started) notice.className += ' boot-over';
    else if (element('boot-loading')) element('boot-loading').hidden = true;
    notice.hidden = false;
    if (!notice.isConnected) document.body.appendChild(notice);
  }

  const missing = [];
  // The smallest module with a vector instruction (i8x16.splat).
  const vectors = [0, 97, 115, 109, 1, 0, 0, 0, 1, 5, 1, 96, 0, 1, 123, 3, 2, 1, 0, 10, 10, 1, 8, 0, 65, 0, 253, 15, 253, 98, 11];
  if (typeof WebAssembly !== 'object') missing.push('WebAssembly');
  else if (!WebAssembly.validate(new Uint8Array(vectors))) missing.push('WebAssembly SIMD');
  if (typeof DecompressionStream !== 'function') missing.push('DecompressionStream');
  if (typeof Worker !== 'function' || typeof Blob !== 'function' || !window.URL || !URL.createObjectURL) missing.push('Blob Worker');
  if (typeof TextDecoder !== 'function') missing.push('TextDecoder');
  // The layout depends on both. Every browser that has them also understands 'wasm-unsafe-eval' in the policy.
  if (!window.CSS || !CSS.supports('selector(:has(a))')) missing.push('CSS :has()');
  if (!window.CSS || !CSS.supports('height: 1dvh')) missing.push('CSS dvh');
  // The glue uses newer syntax; where that was not understood, its name does not exist.
  if (typeof wasm_bindgen === 'undefined') missing.push('JavaScript (ES2020)');
  if (missing.length) return show('browser', missing.join(', '));

  // Rust's panic hook calls this with the panic's text, in the page as in the worker (worker.js has its own).
  globalThis.portholePanic = function (text) {
    show('stopped', text);
  };
  // A trap without a panic (stack overflow, out of memory) reaches nobody else.
  addEventListener('error', function (event) {
    if (event.error instanceof WebAssembly.RuntimeError) show('stopped', String(event.error));
  });

  // The only way to a script address in this page: the policy lets nothing but blob: through.
  const scriptUrl = (function () {
    const check = function (url) {
      if (url.slice(0, 5) === 'blob:') return url;
      throw new TypeError('only blob: scripts');
    };
    if (!globalThis.trustedTypes) return check;
    const policy = trustedTypes.createPolicy('porthole', { createScriptURL: check });
    return function (url) {
      return policy.createScriptURL(url);
    };
  })();

  // What is pasted before the page runs is pasted once more when it does: an event's data is gone after the event.
  let early = [];
  const holdPaste = function (event) {
    const data = new DataTransfer();
    data.setData('text/plain', event.clipboardData.getData('text/plain'));
    for (const file of event.clipboardData.files) data.items.add(file);
    early.push(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
  };
  addEventListener('paste', holdPaste);

  let module = null,
    workerUrl = null;
  globalThis.porthole = {
    // Called by the page once it listens itself.
    listening: function () {
      removeEventListener('paste', holdPaste);
      for (const event of early) document.body.dispatchEvent(event);
      early = [];
    },
    // A worker with the page's own code: the same glue and the same compiled module. worker.js says how to talk to it.
    spawnWorker: function () {
      workerUrl = workerUrl || URL.createObjectURL(new Blob([glue, '\n', stub], { type: 'text/javascript' }));
      const worker = new Worker(scriptUrl(workerUrl));
      worker.postMessage(module);
      return worker;
    },
    // The practice clusters, joined into one text in UTF-8.
    gallery: function () {
      return unpack(element('gallery'));
    },
    // What this file was handed on with, if anything.
    embedded: function () {
      return document.querySelector('meta[name=porthole-shared]').content;
    },
    // This very page, as text, with something to show from the start. Scripts and policy stay as they are, so it is as closed as this one.
    pageWith: function (payload) {
      const copy = document.documentElement.cloneNode(true);
      const at = function (selector) {
        return copy.querySelector(selector);
      };
      at('#app').replaceWith(blank.cloneNode(true));
      const notices = copy.querySelectorAll('#boot-notice');
      for (let i = 0; i < notices.length; i++) notices[i].hidden = true;
      at('title').textContent = title;
      at('meta[name=porthole-shared]').setAttribute('content', payload);
      copy.removeAttribute('data-theme');
      copy.setAttribute('lang', 'en');
      return '<!doctype html>\n' + copy.outerHTML;
    },
  };

  Promise.resolve()
    .then(function () {
      // Not by fetch(): the page's policy forbids every connection, data: too.
      return WebAssembly.compile(unpack(element('wasm')));
    })
    .then(function (compiled) {
      module = compiled;
      return wasm_bindgen({ module_or_path: module });
    })
    .then(function () {
      started = true;
    })
    .catch(function (error) {
      show('start', String(error));
    });
})();
