// While the page loads, shows how much has arrived, and the headline that crates/share/src/headline.rs put into the address.
(function () {
  'use strict';
  const MAX_CHARS = 100;

  function headline() {
    const found = /^#d=1d\..*&h=([\w-]+)/.exec(location.hash);
    if (!found || location.hash.indexOf('&v=lesson') >= 0) return '';
    try {
      const binary = atob(found[1].replace(/-/g, '+').replace(/_/g, '/'));
      const bytes = Uint8Array.from(binary, function (letter) {
        return letter.charCodeAt(0);
      });
      return new TextDecoder().decode(bytes).slice(0, MAX_CHARS);
    } catch (_) {
      return '';
    }
  }

  const words = headline();
  const figure = document.getElementById('boot-headline');
  figure.querySelector('q').textContent = words;
  figure.hidden = !words;

  // The parser adds to the module's text as it arrives.
  const bar = document.querySelector('progress');
  const timer = setInterval(function () {
    if (document.readyState !== 'loading') {
      bar.value = 1;
      return clearInterval(timer);
    }
    const module = document.getElementById('wasm');
    const text = module && module.firstChild;
    if (text instanceof Text) bar.value = text.length / Number(module.dataset.length);
  }, 250);
})();
