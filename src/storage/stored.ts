/*
 * The page's access to localStorage. A browser may refuse a write, because the storage is full or
 * blocked. The site then keeps working from memory, and tells the reader.
 */

/**
 * Values that the browser refused to store, by key. They can be read and exported until they're
 * stored, or the page closes.
 */
export const unsavedValues = new Map<string, string | undefined>();

/** Returns undefined if nothing is stored or the browser refuses. */
export function readStoredText(key: string): string | undefined {
  if (unsavedValues.has(key)) return unsavedValues.get(key);
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** The keys that the browser has stored, or none if it refuses. */
export function listSavedKeys(): string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}

/** Includes the keys of unsaved values. */
export function listKeys(): string[] {
  return [...new Set([...listSavedKeys(), ...unsavedValues.keys()])];
}

/** The keys of a cache: see lab/first-frame/. */
export const LAST_SCREEN_PREFIX = 'quorate:last-screen:1:';

/** Drops cached values until the reader's data fits. Throws if it never does. */
export function setItemOrThrow(key: string, text: string): void {
  try {
    localStorage.setItem(key, text);
  } catch (error) {
    const cached = listSavedKeys().find((one) => one.startsWith(LAST_SCREEN_PREFIX));
    if (!cached) throw error;
    localStorage.removeItem(cached);
    setItemOrThrow(key, text);
  }
}

/** Removes the key if `text` is undefined. The caller must tell the reader if it returns false. */
export function writeText(key: string, text: string | undefined): boolean {
  try {
    if (text === undefined) localStorage.removeItem(key);
    else setItemOrThrow(key, text);
    unsavedValues.delete(key);
    return true;
  } catch {
    return false;
  }
}

/** Returns undefined if nothing is stored, it can't be read, or it isn't JSON. */
export function readStoredJson(key: string): unknown {
  try {
    return JSON.parse(readStoredText(key) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

export function writeStoredJson(key: string, value: unknown): void {
  const text = value === undefined ? undefined : JSON.stringify(value);
  // Don't warn if the value is unchanged, since some settings are rewritten on every page load.
  if (writeText(key, text) || text === readStoredText(key)) return;
  unsavedValues.set(key, text);
  reportUnsaved();
}

/** Work that isn't part of the progress file, and so needs its own download. */
export interface UnsavedWork {
  /** The label of its button. */
  readonly label: string;
  /** How to use the files later. */
  readonly advice: string;
  /** Resolves to undefined if the reader cancels the download. */
  readonly getFiles: () => readonly File[] | Promise<readonly File[] | undefined>;
  /** Returns a new value after each change, or undefined once the work is saved. */
  readonly getRevision: () => unknown;
  /** Tries to save it again, without a new report. Work in `unsavedValues` doesn't need this. */
  readonly retry?: () => void;
}

let warn: ((work?: UnsavedWork) => void) | undefined;

/** Sets what tells the reader. site/Head.astro does, before any other script of a page runs. */
export function onUnsaved(listener: typeof warn): void {
  warn = listener;
}

export function reportUnsaved(work?: UnsavedWork): void {
  warn?.(work);
}
