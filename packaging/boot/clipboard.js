// Copies text to the clipboard. Browsers offer navigator.clipboard only on https, localhost and files, so other pages copy a selection.
(function () {
  'use strict';
  const porthole = globalThis.porthole;
  if (!porthole) return;

  function copySelection(text) {
    const focused = /** @type {HTMLElement} */ (document.activeElement || document.body);
    const field = document.createElement('textarea');
    field.value = text;
    // A read-only field does not open a phone's keyboard.
    field.readOnly = true;
    field.className = 'copy-source';
    // The focus must stay inside an open dialog or menu. A menu closes when the focus leaves it.
    (focused.closest('[aria-modal], details[open]') || document.body).appendChild(field);
    try {
      field.focus({ preventScroll: true });
      field.setSelectionRange(0, field.value.length);
      return document.execCommand('copy');
    } catch (_) {
      return false;
    } finally {
      field.remove();
      focused.focus({ preventScroll: true });
    }
  }

  // Resolves to whether the text was copied.
  porthole.copy = function (text) {
    if (!navigator.clipboard) return Promise.resolve(copySelection(text));
    return navigator.clipboard.writeText(text).then(
      function () {
        return true;
      },
      function () {
        return false;
      },
    );
  };
})();
