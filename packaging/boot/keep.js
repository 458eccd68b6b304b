// Browser storage for this tab's session and for sessions that the user has saved by name. All texts arrive with their secrets masked.
(function () {
  'use strict';
  const porthole = globalThis.porthole;
  if (!porthole) return;
  const PREFIX = 'porthole ',
    ROOM = 4e6;
  // The gzipped text of each input, by id.
  const texts = new Map();
  // Whether this tab has inputs, and whether it had some when all stored data was deleted. It then stores nothing until it is reloaded.
  let hasInputs = false,
    wiped = false;
  const ignore = function () {};

  // sessionStorage lasts as long as the tab. Access may be denied, and it may be full.
  function read(key) {
    try {
      return sessionStorage.getItem(PREFIX + key);
    } catch (_) {
      return null;
    }
  }
  function write(key, value) {
    try {
      const before = (read(key) || '').length;
      if (value) sessionStorage.setItem(PREFIX + key, value);
      else sessionStorage.removeItem(PREFIX + key);
      taken += value.length - before;
      return true;
    } catch (_) {
      return false;
    }
  }
  // The ids of the inputs that have an entry in sessionStorage: either the text or its database key.
  function held() {
    try {
      return Object.keys(sessionStorage)
        .filter(function (it) {
          return /^porthole \d+$/.test(it);
        })
        .map(function (it) {
          return +it.slice(9);
        });
    } catch (_) {
      return [];
    }
  }
  let taken = held().reduce(function (sum, id) {
    return sum + read(id).length;
  }, 0);

  // A duplicated tab starts with a copy of the original's sessionStorage, including this flag. The database records belong to the original.
  const twin = !!read('open');
  const mark = function () {
    write('open', 'yes');
  };
  addEventListener('pageshow', mark);
  addEventListener('pagehide', function () {
    write('open', '');
  });
  mark();

  // The database key of an input's text; empty if the text is not in the database.
  function keyOf(id) {
    const entry = read(id) || '';
    return entry[0] === '@' ? entry.slice(1) : '';
  }
  const largeTexts = openLargeTexts(held().map(keyOf).filter(Boolean));

  // Stores a text so that it survives a reload: in sessionStorage, one character per byte, or in the database with its key in sessionStorage.
  function hold(id) {
    const text = texts.get(id);
    return text.arrayBuffer().then(function (buffer) {
      if (wiped || !texts.has(id)) return;
      const bytes = new Uint8Array(buffer);
      if (bytes.length + taken < ROOM) {
        let chars = '=';
        for (let i = 0; i < bytes.length; i += 8192) chars += String.fromCharCode.apply(null, bytes.subarray(i, i + 8192));
        if (write(id, chars)) return;
      }
      const key = database.newKey('tab');
      // Write the key first, so that nothing is left in the database if sessionStorage is denied.
      if (!write(id, '@' + key)) throw new Error('no storage');
      return largeTexts.store(key, text).catch(function (error) {
        unstore(id);
        throw error;
      });
    });
  }

  function unstore(id) {
    const key = keyOf(id);
    write(id, '');
    if (key) largeTexts.remove(key);
  }

  // Reads a stored text into `texts`. The entry of a text that is lost is removed.
  function load(id) {
    const key = keyOf(id);
    if (!key) {
      const chars = read(id),
        bytes = new Uint8Array(chars.length - 1);
      for (let i = 0; i < bytes.length; i++) bytes[i] = chars.charCodeAt(i + 1);
      texts.set(id, new Blob([bytes]));
      return;
    }
    return largeTexts.read(key).then(function (text) {
      if (!text) return unstore(id);
      texts.set(id, text);
      if (!twin || keyOf(id) !== key) return;
      largeTexts.release(key);
      return hold(id).catch(ignore);
    });
  }

  function clearTab() {
    wiped = hasInputs;
    largeTexts.forgetOtherTabs();
    for (const id of held()) unstore(id);
    write('memo', '');
    write('page', '');
  }

  // localStorage has the time at which all stored data was last deleted. A tab that was not running then clears its storage when it runs again.
  function followWipe() {
    let time = '';
    try {
      time = localStorage.getItem(PREFIX + 'wiped') || '';
    } catch (_) {}
    if (time && time !== read('wiped') && time !== followedWipe) {
      clearTab();
      dispatchEvent(new Event('porthole-wiped'));
    }
    followedWipe = time;
    write('wiped', time);
  }
  let followedWipe = '';
  followWipe();
  addEventListener('storage', followWipe);
  addEventListener('pageshow', followWipe);
  document.addEventListener('visibilitychange', followWipe);

  const loaded = Promise.all(held().map(load));
  // Resolves once every text from before the reload has been read, or is known to be lost.
  porthole.loaded = function () {
    return loaded;
  };

  // Saved pages on one site share the session of a tab. A payload begins with its length and checksum, which tell the pages apart.
  const page = porthole.embedded().slice(0, 16),
    isOtherPage = page !== (read('page') || '');
  write('page', page);
  porthole.isOtherPage = function () {
    return isOtherPage;
  };

  porthole.memo = function () {
    return read('memo') || '';
  };

  // Stores the session's state, and deletes the texts of all inputs that are not in `ids`.
  porthole.note = function (memo, ids) {
    const present = new Set(ids && ids.split(' ').map(Number));
    hasInputs = present.size > 0;
    for (const id of held().concat(Array.from(texts.keys()))) {
      if (present.has(id)) continue;
      texts.delete(id);
      unstore(id);
    }
    return wiped || write('memo', memo);
  };

  porthole.isHeld = function (id) {
    return texts.has(id) || !!read(id);
  };

  porthole.hold = function (id, text) {
    return new Response(inPieces(text.length, text.subarray.bind(text)).pipeThrough(new CompressionStream('gzip'))).blob().then(function (packed) {
      texts.set(id, packed);
      return hold(id);
    });
  };

  // The gzipped text of an input. It is decompressed like any other gzip input.
  porthole.recall = function (id) {
    return (texts.has(id) ? Promise.resolve() : loaded)
      .then(function () {
        return texts.get(id).arrayBuffer();
      })
      .then(function (buffer) {
        return new Uint8Array(buffer);
      });
  };

  // Saved sessions: [key, name, date, bytes], newest first.
  porthole.saved = function (lang) {
    return database.run(function (store) {
      const walk = store.openCursor(database.range('saved'), 'prev'),
        found = [];
      walk.onsuccess = function () {
        const at = walk.result;
        if (!at) return;
        const it = at.value;
        let size = it.memo.length;
        for (const pair of it.texts) size += pair[1].size;
        found.push([at.key, it.name, new Date(it.made).toLocaleString(lang, { dateStyle: 'medium', timeStyle: 'short' }), size]);
        at.continue();
      };
      return { result: found };
    });
  };

  // Saves a session in place of the one with the key `replaced`, if that is not empty, and resolves to its key.
  let lastSave = { name: '', memo: '', key: '' };
  porthole.save = function (name, memo, ids, replaced) {
    // The second click of a double click can come before the page knows the key of the first.
    if (name !== lastSave.name || memo !== lastSave.memo) lastSave = { name: name, memo: memo, key: database.newKey('saved') };
    const key = lastSave.key;
    return loaded.then(function () {
      const pairs = [];
      for (const id of ids.split(' ').map(Number)) {
        if (!texts.has(id)) throw new Error('no text');
        pairs.push([id, texts.get(id)]);
      }
      return database.run(function (store) {
        if (replaced) store.delete(replaced);
        return store.put({ name: name, made: Date.now(), memo: memo, texts: pairs }, key);
      });
    });
  };

  // Resolves to [memo, name] of a saved session, or to undefined if it has been deleted. `place` then restores its texts, with `first` added to their ids.
  let opened = [];
  porthole.open = function (key) {
    return database.get(key).then(function (record) {
      if (!record) return;
      // The texts are copied, because the tab still needs them after the record has been deleted.
      const copies = record.texts.map(function (pair) {
        return pair[1].arrayBuffer().then(function (buffer) {
          return [pair[0], new Blob([buffer])];
        });
      });
      return Promise.all(copies).then(function (pairs) {
        opened = pairs;
        return [record.memo, record.name];
      });
    });
  };
  porthole.place = function (first) {
    for (const pair of opened) {
      texts.set(first + pair[0], pair[1]);
      hold(first + pair[0]).catch(ignore);
    }
    opened = [];
  };

  porthole.unsave = database.remove;

  // The address of the team's hosted page. Where localStorage is denied, it lasts until a reload.
  let pageUrl = '';
  porthole.pageUrl = function () {
    try {
      return pageUrl || localStorage.getItem(PREFIX + 'page url') || '';
    } catch (_) {
      return '';
    }
  };
  porthole.setPageUrl = function (url) {
    try {
      if (url) localStorage.setItem(PREFIX + 'page url', url);
      else localStorage.removeItem(PREFIX + 'page url');
    } catch (_) {
      pageUrl = url;
    }
  };

  // Deletes everything that the page has stored, in all tabs.
  porthole.wipe = function () {
    porthole.setPageUrl('');
    clearTab();
    followedWipe = String(Date.now());
    write('wiped', followedWipe);
    try {
      localStorage.setItem(PREFIX + 'wiped', followedWipe);
    } catch (_) {}
    return database.run(function (store) {
      return store.clear();
    });
  };
})();
