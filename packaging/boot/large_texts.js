// Stores the texts that are too large for a tab's sessionStorage in the database, and deletes those of closed tabs.
//
// Browsers do not report that a tab was closed, and plain HTTP has no Web Locks. So a starting page asks the other tabs which records they use, and
// deletes the rest. A tab that is reloading or frozen cannot answer. A frozen tab stores its text again when it runs again.
// A reloading tab asks for its text, which the deleting page keeps in memory for a few minutes.
function openLargeTexts(ownKeys) {
  'use strict';
  const ANSWER_MS = 500,
    RETURN_MS = 5000,
    MEMORY_MS = 5 * 60000;
  /** @type {Pick<BroadcastChannel, 'postMessage' | 'onmessage'>} */
  let channel = { postMessage: function () {}, onmessage: null };
  // Firefox refuses the channel where it denies storage. No text is stored there.
  try {
    channel = new BroadcastChannel('porthole large texts');
  } catch (_) {}
  // This tab's texts by key; undefined until a text has been read.
  const own = new Map();
  for (const key of ownKeys) own.set(key, undefined);
  // The keys that other tabs use, the texts that this page has deleted, and the callbacks for texts that it has asked for.
  const claimed = new Set(),
    deleted = new Map(),
    awaited = new Map();
  const ignore = function () {};

  function store(key, text) {
    own.set(key, text);
    // Older versions of the page delete a record a day after `at`.
    return database.put(key, { at: Date.now(), text: text });
  }

  function storeAgainIfDeleted(key) {
    if (!own.get(key)) return;
    database
      .get(key)
      .then(function (record) {
        if (!record && own.get(key)) return store(key, own.get(key));
      })
      .catch(ignore);
  }
  // A browser may drop the messages for a frozen tab.
  document.addEventListener('visibilitychange', function () {
    for (const key of own.keys()) storeAgainIfDeleted(key);
  });

  // Resolves to a copy in memory, because a blob from the database may not outlast its record. Resolves to undefined if there is no record.
  function readRecord(key) {
    return database
      .get(key)
      .then(function (record) {
        return record && record.text.arrayBuffer();
      })
      .then(function (buffer) {
        return buffer && new Blob([buffer]);
      })
      .catch(ignore);
  }

  function askOtherTabs(key) {
    return new Promise(function (done) {
      awaited.set(key, done);
      channel.postMessage({ type: 'missing', key: key });
      setTimeout(done, RETURN_MS);
    }).then(function (text) {
      awaited.delete(key);
      return text;
    });
  }

  function remove(key) {
    return database.remove(key).then(function () {
      channel.postMessage({ type: 'deleted', key: key });
    });
  }

  channel.onmessage = function (event) {
    const type = event.data.type,
      key = event.data.key;
    if (type === 'in use?' && own.has(key)) channel.postMessage({ type: 'in use', key: key });
    if (type === 'in use') claimed.add(key);
    if (type === 'deleted') storeAgainIfDeleted(key);
    if (type === 'missing' && deleted.has(key)) channel.postMessage({ type: 'found', key: key, bytes: deleted.get(key) });
    if (type === 'found' && awaited.has(key)) awaited.get(key)(new Blob([event.data.bytes]));
  };

  function deleteUnlessClaimed(key) {
    if (own.has(key) || claimed.has(key)) return;
    return readRecord(key)
      .then(function (text) {
        return text && text.arrayBuffer();
      })
      .then(function (bytes) {
        if (claimed.has(key)) return;
        if (bytes) deleted.set(key, bytes);
        setTimeout(function () {
          deleted.delete(key);
        }, MEMORY_MS);
        return remove(key);
      });
  }

  function deleteTextsOfClosedTabs() {
    return database
      .run(function (records) {
        return records.getAllKeys(database.range('tab'));
      })
      .then(function (keys) {
        for (const key of keys) channel.postMessage({ type: 'in use?', key: key });
        setTimeout(function () {
          Promise.all(keys.map(deleteUnlessClaimed)).catch(ignore);
        }, ANSWER_MS);
      });
  }

  // Opening the database would create it, so check that it exists. Firefox before 126 cannot list databases.
  Promise.resolve()
    .then(function () {
      return indexedDB.databases ? indexedDB.databases() : [{ name: 'porthole' }];
    })
    .then(function (all) {
      for (const it of all) if (it.name === 'porthole') return deleteTextsOfClosedTabs();
    })
    .catch(ignore);

  return {
    store: store,
    // Resolves to a text of this tab, or to undefined if it is lost.
    read: function (key) {
      return readRecord(key)
        .then(function (text) {
          return text || askOtherTabs(key);
        })
        .then(function (text) {
          if (own.has(key)) own.set(key, text);
          storeAgainIfDeleted(key);
          return text;
        });
    },
    remove: function (key) {
      own.delete(key);
      remove(key).catch(ignore);
    },
    // Stops using a record, but leaves it to the tab from which this one was duplicated.
    release: function (key) {
      own.delete(key);
    },
    forgetOtherTabs: function () {
      deleted.clear();
    },
  };
}
