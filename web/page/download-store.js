// Keeps downloads in IndexedDB. Chromium caches nothing from a server with a self-signed certificate, as a class's commonly is.
//
// The store only saves time: where it fails, or is missing, the files are downloaded.

const DATABASE = "podlab";
const STORE = "downloads";
/** Some browsers never answer the first request to open a database. */
const OPEN_MILLIS_MAX = 3000;

/** @param {(store: IDBObjectStore) => IDBRequest} use */
function transact(mode, use) {
  return new Promise((resolve, reject) => {
    const opening = indexedDB.open(DATABASE);
    const timer = setTimeout(() => reject(new Error("IndexedDB does not answer")), OPEN_MILLIS_MAX);
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      clearTimeout(timer);
      resolve(opening.result);
    };
  }).then((database) =>
    new Promise((resolve, reject) => {
      const transaction = database.transaction(STORE, mode);
      const request = use(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    }).finally(() => database.close()),
  );
}

/** Several classes may share an origin. Each has one entry, so a new version replaces the old. */
const key = new URL(".", location.href).pathname;

/**
 * @param {string} name contains the hash of the module
 * @returns {Promise<ArrayBuffer[] | null>}
 */
export async function loadDownloads(name) {
  const entry = await transact("readonly", (store) => store.get(key)).catch(console.warn);
  return entry?.name === name ? entry.files : null;
}

/** @param {ArrayBuffer[]} files */
export function storeDownloads(name, files) {
  return transact("readwrite", (store) => store.put({ name, files }, key)).catch(console.warn);
}
