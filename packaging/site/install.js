// In the installable page only: registers what answers for it without a network, and says when a newer version has come.
// Where that is not possible (no https, a private window), the page works all the same.
(() => {
  'use strict';
  const workers = navigator.serviceWorker;
  if (!workers || location.protocol === 'file:') return;
  const script = 'service-worker.js';
  const check = (url) => {
    if (url === script) return url;
    throw new TypeError('only the service worker');
  };
  const policy = globalThis.trustedTypes?.createPolicy('porthole-install', { createScriptURL: check });
  workers.register(policy ? policy.createScriptURL(script) : script, { updateViaCache: 'none' }).catch(() => {});

  const notice = document.getElementById('new-version');
  notice.querySelector('button').onclick = () => {
    notice.hidden = true;
  };
  let version = workers.controller;
  workers.addEventListener('controllerchange', () => {
    notice.hidden = !version; // the first to take over brought the version that is shown
    version = workers.controller;
  });
})();
