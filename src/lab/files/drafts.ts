import { signal } from '@preact/signals';
import type { FileLocation } from '../../../labs/host/protocol/files.ts';
import { isText, listOf, shape } from '../session/records/record-input.ts';
import { reportUnsaved } from '../../storage/stored.ts';
import { fileName } from './paths.ts';
import { readTabText, writeTabText } from '../../storage/tab-storage.ts';

export interface Draft extends FileLocation {
  readonly text: string;
  /** What the file contained when editing began. Null for a new file. */
  readonly base: string | null;
}

const areDrafts = listOf(
  shape({
    machine: isText,
    path: isText,
    text: isText,
    base: (base) => base === null || isText(base),
  }),
) as (value: unknown) => value is Draft[];

export const formatLocation = ({ machine, path }: FileLocation): string => `${machine}:${path}`;

const openDrafts = new Map<string, Drafts>();

/** The edits that the lab's Files pane has, or would have if it were open. */
export function draftsOf(lab: string): Drafts {
  return openDrafts.get(lab) ?? new Drafts(lab);
}

/**
 * Unsaved edits. They survive a rewind or a restart of the lab. They're also kept in
 * sessionStorage, because phones may reload a page without asking.
 */
export class Drafts {
  readonly all = signal<readonly Draft[]>([]);
  readonly #key: string;
  #isStored = true;

  constructor(lab: string) {
    this.#key = `quorate:drafts:1:${lab}`;
    openDrafts.set(lab, this);
    try {
      const stored: unknown = JSON.parse(readTabText(this.#key) ?? '[]');
      if (areDrafts(stored)) this.all.value = stored;
    } catch {
      // The stored value is damaged, so there is nothing to restore.
    }
  }

  get(location: FileLocation): Draft | undefined {
    return this.all.value.find((draft) => formatLocation(draft) === formatLocation(location));
  }

  set(draft: Draft): void {
    const others = this.#without(draft);
    this.#store(draft.text === draft.base ? others : [...others, draft]);
  }

  delete(location: FileLocation): void {
    this.#store(this.#without(location));
  }

  #without(location: FileLocation): Draft[] {
    return this.all.value.filter((draft) => formatLocation(draft) !== formatLocation(location));
  }

  #store(drafts: readonly Draft[]): void {
    this.all.value = drafts;
    if (writeTabText(this.#key, JSON.stringify(drafts))) {
      this.#isStored = true;
    } else {
      // Report the failure only once, because every key press triggers another write.
      if (!this.#isStored || drafts.length === 0) return;
      this.#isStored = false;
      reportUnsaved({
        label: 'Download unsaved edits',
        advice: 'Use Upload in the Files pane to put a file back.',
        getFiles: () => this.all.value.map(({ path, text }) => new File([text], fileName(path))),
        getRevision: () =>
          this.#isStored || this.all.value.length === 0 ? undefined : this.all.value,
        retry: () => this.#store(this.all.value),
      });
    }
  }
}
