// Saves text and images as files.
(function () {
  'use strict';
  const porthole = globalThis.porthole;
  if (!porthole) return;

  // The diagram's CSS rules with all custom properties resolved, because only browsers support them in SVG.
  porthole.pictureStyle = function () {
    const root = getComputedStyle(document.documentElement);
    let css = '';
    for (const sheet of document.styleSheets) {
      for (const rule of sheet.cssRules) {
        const of = rule.selectorText || '';
        if (/\.dg-/.test(of) && !/:(hover|focus|active)|dg-(bar|tool|legend[^-]|legend$|focus|selected|chain)/.test(of)) css += rule.cssText;
      }
    }
    return css
      .replace(/var\((--[\w-]+)[^()]*\)/g, function (_, name) {
        return root.getPropertyValue(name);
      })
      .replace(/\s+/g, ' ');
  };

  function save(name, blob) {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(blob);
    link.download = name;
    link.click();
    setTimeout(function () {
      URL.revokeObjectURL(link.href);
    }, 60000);
  }

  porthole.saveText = function (name, type, text) {
    save(name, new Blob([text], { type: type + ';charset=utf-8' }));
  };

  // Renders at twice the size or 4096 pixels wide, whichever is larger, within the browsers' limits on canvas size.
  porthole.savePng = function (name, svg) {
    const image = new Image();
    return new Promise(function (done, fail) {
      image.onload = done;
      image.onerror = fail;
      image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
    })
      .then(function () {
        const w = image.naturalWidth,
          h = image.naturalHeight,
          canvas = document.createElement('canvas');
        const scale = Math.min(Math.max(2, 4096 / w), 16000 / w, 16000 / h, Math.sqrt(1.2e8 / w / h));
        canvas.width = Math.round(w * scale);
        canvas.height = Math.round(h * scale);
        canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
        return new Promise(function (done) {
          canvas.toBlob(done);
        });
      })
      .then(function (blob) {
        URL.revokeObjectURL(image.src);
        if (!blob) throw new Error('no canvas of this size');
        save(name, blob);
      });
  };
})();
