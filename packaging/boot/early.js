// Runs before the browser has read the rest of the file. It shows a copy of the start screen, and keeps what is pasted or typed until the
// page has started. The syntax is old for the same reason as in boot.js.
const earlyInput = (function () {
  'use strict';
  const screen = document.getElementById('boot-start');

  // An address, an embedded diagnosis or the session of a reloaded tab can lead to another screen.
  function opensAtStart() {
    if (location.hash || document.querySelector('meta[name=porthole-shared]').content) return false;
    try {
      return !sessionStorage.getItem('porthole memo');
    } catch (_) {
      return true;
    }
  }

  if (opensAtStart()) {
    const preferred = /(?:^|,)(en|zh)\b/i.exec(String(navigator.languages));
    const lang = preferred && preferred[1].toLowerCase() === 'zh' ? 'zh-CN' : 'en';
    document.documentElement.lang = lang;
    document.documentElement.setAttribute('data-theme', matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
    screen.appendChild(document.querySelector('#start-' + lang).content.cloneNode(true));
  }

  const field = screen.querySelector('textarea');
  let hadFocus = false;
  screen.addEventListener('focusin', function () {
    hadFocus = true;
  });

  /** @type {ClipboardEvent[]} */
  const pastes = [];
  /** The data is copied, because it is only readable during the event. @param {ClipboardEvent} event */
  function holdPaste(event) {
    if (event.target === field && field.value.trim()) return;
    const data = new DataTransfer();
    data.setData('text/plain', event.clipboardData.getData('text/plain'));
    for (const file of event.clipboardData.files) data.items.add(file);
    // Firefox ignores clipboardData in the constructor.
    pastes.push(Object.defineProperty(new ClipboardEvent('paste', { bubbles: true, cancelable: true }), 'clipboardData', { value: data }));
    event.preventDefault();
    screen.textContent = '';
  }
  /** Otherwise the browser would leave the page for the dropped file. @param {DragEvent} event */
  function refuseDrop(event) {
    event.preventDefault();
    event.dataTransfer.dropEffect = 'none';
  }
  addEventListener('paste', holdPaste);
  addEventListener('dragover', refuseDrop);

  return {
    hasPaste: function () {
      return pastes.length > 0;
    },
    // Passes everything to the running page. Only the first call has an effect.
    handOver: function () {
      removeEventListener('paste', holdPaste);
      removeEventListener('dragover', refuseDrop);
      const successor = document.querySelector('.input-field');
      if (successor && hadFocus) {
        successor.value = field.value;
        successor.focus();
        successor.setSelectionRange(field.selectionStart, field.selectionEnd);
        successor.dispatchEvent(new InputEvent('input', { bubbles: true }));
      }
      hadFocus = false;
      for (const event of pastes.splice(0)) document.body.dispatchEvent(event);
    },
  };
})();
