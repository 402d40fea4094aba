import { limitCount, LimitError, MIB, STRING_MAX } from '../../cluster/kernel/index.ts';

/** The expanded words of one command, limited in number and total length. */
export class WordList {
  readonly all: string[] = [];
  #length = 0;

  add(word: string): void {
    limitCount(this.all.push(word), 'words');
    this.#length += word.length;
    if (this.#length > STRING_MAX) {
      throw new LimitError('Argument list too long', STRING_MAX / MIB, 'MiB');
    }
  }
}
