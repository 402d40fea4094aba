import type { Key } from './keys.ts';

/** Whether a character is part of a word. */
export type WordTest = (text: string) => boolean;

/** A line that's being edited. It holds keys rather than text, to tell which ones are left. */
export class KeyBuffer {
  readonly before: Key[];
  /** The keys after the cursor, nearest last. */
  readonly after: Key[] = [];

  constructor(keys: readonly Key[] = []) {
    this.before = [...keys];
  }

  get keys(): Key[] {
    return [...this.before, ...this.after.toReversed()];
  }

  insert(keys: readonly Key[]): void {
    for (const key of keys) this.before.push(key);
  }

  /** Removes up to `count` keys before the cursor, and returns them in the line's order. */
  cutBack(count: number): Key[] {
    return this.before.splice(Math.max(0, this.before.length - count));
  }

  cutForward(count: number): Key[] {
    return this.after.splice(Math.max(0, this.after.length - count)).toReversed();
  }

  moveBack(count: number): void {
    for (const key of this.cutBack(count).toReversed()) this.after.push(key);
  }

  moveForward(count: number): void {
    this.insert(this.cutForward(count));
  }
}

/** How many keys lie between the cursor and the far end of the nearest word on one side of it. */
export function countWord(side: readonly Key[], isWord: WordTest): number {
  let at = side.length;
  while (at > 0 && !isWord(side[at - 1]!.text)) at--;
  while (at > 0 && isWord(side[at - 1]!.text)) at--;
  return side.length - at;
}
