// The page's IndexedDB database. Each key starts with the kind of its record: 'saved' for a saved session, 'tab' for a large text of a tab.
const database = {
  // Runs `act` on the store in one transaction, and resolves to the result of the request that it returns.
  run: function (act) {
    return new Promise(function (done, fail) {
      const opening = indexedDB.open('porthole', 1);
      opening.onupgradeneeded = function () {
        opening.result.createObjectStore('kept');
      };
      opening.onerror = function () {
        fail(opening.error);
      };
      opening.onsuccess = function () {
        const db = opening.result,
          work = db.transaction('kept', 'readwrite'),
          request = act(work.objectStore('kept'));
        work.oncomplete = function () {
          db.close();
          done(request.result);
        };
        work.onabort = function () {
          db.close();
          fail(work.error);
        };
      };
    });
  },
  get: function (key) {
    return database.run(function (store) {
      return store.get(key);
    });
  },
  put: function (key, value) {
    return database.run(function (store) {
      return store.put(value, key);
    });
  },
  remove: function (key) {
    return database.run(function (store) {
      return store.delete(key);
    });
  },
  range: function (kind) {
    return IDBKeyRange.bound(kind + ' ', kind + '!');
  },
  // Keys of one kind sort by the time of their creation.
  newKey: function (kind) {
    return kind + ' ' + Date.now().toString(36) + Math.random().toString(36).slice(2);
  },
};
