/** The few parts of IndexedDB that file-database.ts uses. The browser tests use the real one. */
export class FakeIndexedDb {
  /** By database, store and key, joined with slashes. */
  readonly values = new Map<string, string>();
  isFull = false;

  open(database: string): object {
    const request = {
      result: { close: () => undefined, transaction: () => this.#transaction(database) },
      onsuccess: (): void => undefined,
    };
    queueMicrotask(() => request.onsuccess());
    return request;
  }

  #transaction(database: string): object {
    const requests: { readonly result: unknown; onsuccess?: () => void }[] = [];
    let isAborted = false;
    const answer = (result: unknown): unknown => requests[requests.push({ result }) - 1];
    const objectStore = (store: string): object => {
      const prefix = `${database}/${store}/`;
      return {
        get: (key: string) => answer(this.values.get(prefix + key)),
        getAllKeys: () => answer([...this.values.keys()].map((key) => key.slice(prefix.length))),
        delete: (key: string) => this.values.delete(prefix + key),
        put: (value: string, key: string) => {
          if (this.isFull) isAborted = true;
          else this.values.set(prefix + key, value);
        },
      };
    };
    const transaction = { objectStore, oncomplete: (): void => {}, onabort: (): void => {} };
    queueMicrotask(() => {
      for (const request of requests) request.onsuccess?.();
      if (isAborted) transaction.onabort();
      else transaction.oncomplete();
    });
    return transaction;
  }
}
