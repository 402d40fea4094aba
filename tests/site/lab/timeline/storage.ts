/** A fake `localStorage` that rejects any value longer than `room` characters. */
export class Storage {
  readonly texts = new Map<string, string>();
  room = Number.MAX_SAFE_INTEGER;

  constructor() {
    // As in a browser, `Object.keys` lists the stored keys.
    return new Proxy(this, {
      ownKeys: () => [...this.texts.keys()],
      getOwnPropertyDescriptor: (target, key) =>
        Reflect.getOwnPropertyDescriptor(target, key) ??
        (this.texts.has(String(key)) ? { enumerable: true, configurable: true } : undefined),
    });
  }

  get length(): number {
    return this.texts.size;
  }

  key(index: number): string | null {
    return [...this.texts.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.texts.get(key) ?? null;
  }

  setItem(key: string, text: string): void {
    if (text.length > this.room) throw new DOMException('Full', 'QuotaExceededError');
    this.texts.set(key, text);
  }

  removeItem(key: string): void {
    this.texts.delete(key);
  }
}
