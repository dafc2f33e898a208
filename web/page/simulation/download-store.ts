// Keeps downloads in IndexedDB. Chromium caches nothing from a server with a self-signed certificate, as a class's commonly is.
//
// The store only saves time: where it fails, or is missing, the files are downloaded.

const DATABASE = "podlab";
const STORE = "downloads";
/** Some browsers never answer the first request to open a database. */
const OPEN_MILLIS_MAX = 3000;

function transact<T>(mode: IDBTransactionMode, use: (store: IDBObjectStore) => IDBRequest<T>) {
  return new Promise<IDBDatabase>((resolve, reject) => {
    const opening = indexedDB.open(DATABASE);
    const timer = setTimeout(() => reject(new Error("IndexedDB does not answer")), OPEN_MILLIS_MAX);
    opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      clearTimeout(timer);
      resolve(opening.result);
    };
  }).then((database) =>
    new Promise<T>((resolve, reject) => {
      const transaction = database.transaction(STORE, mode);
      const request = use(transaction.objectStore(STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    }).finally(() => database.close()),
  );
}

/** Several classes may share an origin. Each has one entry, so a new version replaces the old. */
const key = new URL(".", location.href).pathname;

/** `name` contains the hash of the module. */
export async function loadDownloads(name: string): Promise<ArrayBuffer[] | null> {
  const entry = await transact("readonly", (store) => store.get(key)).catch(console.warn);
  return entry?.name === name ? entry.files : null;
}

export function storeDownloads(name: string, files: ArrayBuffer[]) {
  return transact("readwrite", (store) => store.put({ name, files }, key)).catch(console.warn);
}
