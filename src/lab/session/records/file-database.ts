/*
 * Keeps the texts of large records in IndexedDB: see file-texts.ts. Every function rejects if the
 * browser's storage is blocked or full.
 *
 * The two storages can't share a transaction. So a text is stored before the record that refers to
 * it, and deleted only when nothing in localStorage mentions its key.
 */
import { findUsedKeys, keysByText, storedKeys, textsByKey } from './file-texts.ts';

/** The number is the format's version. */
const DATABASE = 'quorate:file-texts:1';
const STORE = 'texts';
/** Holds a lab file while the page reloads to open it. The next `syncTexts` deletes it. */
const OPENED_FILE = 'opened-file';
/** A browser may never answer, and the lab shouldn't wait forever. */
const OPEN_TIMEOUT_MS = 20_000;

export async function loadTexts(keys: readonly string[]): Promise<void> {
  const requests = await transact('readonly', (store) =>
    [...new Set(keys)].map((key) => [key, store.get(key)] as const),
  );
  for (const [key, { result: text }] of requests) {
    if (typeof text !== 'string') continue;
    textsByKey.set(key, text);
    keysByText.set(text, key);
    storedKeys.add(key);
  }
}

export async function saveTexts(keys: readonly string[]): Promise<true> {
  // Until this is done, the record in localStorage lacks the reader's latest inputs.
  const holdPage = (event: Event): void => event.preventDefault();
  globalThis.addEventListener?.('beforeunload', holdPage);
  try {
    const saved = await transact('readwrite', (store) => putKnown(store, keys));
    for (const key of saved) storedKeys.add(key);
    return true;
  } finally {
    globalThis.removeEventListener?.('beforeunload', holdPage);
  }
}

/**
 * Deletes the texts that nothing refers to, and stores those that are missing. Another tab may have
 * deleted one just before this tab referred to it.
 */
export async function syncTexts(): Promise<true> {
  let added: string[] = [];
  await transact('readwrite', (store) => {
    const request = store.getAllKeys();
    request.onsuccess = () => {
      const used = new Set(findUsedKeys());
      for (const key of request.result as string[]) {
        if (used.delete(key)) continue;
        store.delete(key);
        storedKeys.delete(key);
      }
      added = putKnown(store, used);
    };
  });
  for (const key of added) storedKeys.add(key);
  return true;
}

export async function saveOpenedFile(packed: string): Promise<true> {
  await transact('readwrite', (store) => store.put(packed, OPENED_FILE));
  return true;
}

export async function loadOpenedFile(): Promise<unknown> {
  return (await transact('readonly', (store) => store.get(OPENED_FILE))).result;
}

function putKnown(store: IDBObjectStore, keys: Iterable<string>): string[] {
  const known = [...new Set(keys)].filter((key) => textsByKey.has(key));
  for (const key of known) store.put(textsByKey.get(key), key);
  return known;
}

/** Resolves with the result of `act` once all of its requests are committed. */
async function transact<T>(
  mode: IDBTransactionMode,
  act: (store: IDBObjectStore) => T,
): Promise<T> {
  const database = await openDatabase();
  try {
    const transaction = database.transaction(STORE, mode);
    const result = act(transaction.objectStore(STORE));
    return await new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(result);
      transaction.onabort = () => reject(transaction.error);
    });
  } finally {
    // An open connection would keep the page out of the back/forward cache.
    database.close();
  }
}

function openDatabase(): Promise<IDBDatabase> {
  let timer: ReturnType<typeof setTimeout>;
  return new Promise<IDBDatabase>((resolve, reject) => {
    timer = setTimeout(() => reject(new Error('IndexedDB didn’t open')), OPEN_TIMEOUT_MS);
    const request = indexedDB.open(DATABASE);
    request.onupgradeneeded = () => request.result.createObjectStore(STORE);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  }).finally(() => clearTimeout(timer));
}
