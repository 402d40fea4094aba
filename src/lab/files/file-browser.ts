import { batch, signal, type Signal } from '@preact/signals';
import { DOWNLOAD_SIZE_MAX, EDIT_SIZE_MAX, isFilePath } from '../../../labs/host/protocol/files.ts';
import type { FileLocation, FileResult } from '../../../labs/host/protocol/files.ts';
import { codeSpan } from '../../ui/code-span.ts';
import type { Draft, Drafts } from './drafts.ts';
import type { FileClient } from './file-client.ts';
import { formatProblem } from './file-messages.ts';
import { fileName, resolve } from './paths.ts';
import { problemOf, uploadFile } from './upload-file.ts';

export interface Notice {
  readonly text: string;
  readonly isProblem?: boolean;
  /** A destructive action that the reader has to confirm. */
  readonly confirm?: { readonly label: string; readonly run: () => Promise<void> };
}

/** The state of the Files pane, and everything the reader can do in it. */
export class FileBrowser {
  readonly location: Signal<FileLocation>;
  /** What the lab last reported at that location. */
  readonly content = signal<FileResult | undefined>(undefined);
  readonly notice = signal<Notice | undefined>(undefined);
  readonly drafts: Drafts;
  readonly #request: FileClient;
  readonly #isLabRestoring: () => boolean;
  /** The draft whose save hasn't been answered yet. */
  #saving: Draft | undefined;

  constructor(
    request: FileClient,
    drafts: Drafts,
    location: FileLocation,
    isLabRestoring = (): boolean => false,
  ) {
    this.#request = request;
    this.#isLabRestoring = isLabRestoring;
    this.drafts = drafts;
    this.location = signal(location);
  }

  get draft(): Draft | undefined {
    return this.drafts.get(this.location.value);
  }

  /** What the editor shows. Undefined unless a text file is open. */
  get text(): string | undefined {
    const content = this.content.value;
    return this.draft?.text ?? (content?.kind === 'file' ? content.text : undefined);
  }

  async open({ machine, path }: FileLocation): Promise<void> {
    batch(() => {
      this.location.value = { machine, path };
      this.content.value = this.notice.value = undefined;
    });
    await this.refresh();
  }

  async refresh(): Promise<void> {
    const location = this.location.peek();
    const result = await this.#read(location);
    // Keep the known content after a timeout, since a later request may already have succeeded.
    if (result.kind === 'no-reply' && this.content.peek() !== undefined) return;
    const hasChanged = JSON.stringify(result) !== JSON.stringify(this.content.peek());
    if (hasChanged && location === this.location.peek()) this.content.value = result;
  }

  /** Opens a path, as an empty draft if nothing is there yet. */
  async create(name: string): Promise<void> {
    const target = resolve(this.location.value, name);
    const { kind } = await this.#read(target);
    if (kind === 'not-found' && this.drafts.get(target) === undefined) {
      if (!isFilePath(target.path)) return this.#report(formatProblem('invalid-path', target));
      this.drafts.set({ ...target, text: '', base: null });
    }
    await this.open(target);
  }

  edit(text: string): void {
    const base = this.draft ? this.draft.base : (this.text ?? null);
    this.drafts.set({ ...this.location.value, text, base });
    this.notice.value = undefined;
  }

  async save(overwrite = false): Promise<void> {
    const { draft } = this;
    // Don't save a draft twice: the second request would see the first one's write as a conflict.
    if (draft === undefined || draft === this.#saving) return;
    this.#saving = draft;
    if (this.#isLabRestoring()) {
      const name = codeSpan(fileName(draft.path));
      this.notice.value = { text: `Restoring the lab. ${name} will be saved when it’s ready.` };
    }
    const { base, ...file } = draft;
    const result = await this.#request({
      type: 'save-file',
      ...file,
      ...(!overwrite && { expected: base }),
    });
    if (this.#saving === draft) this.#saving = undefined;
    const problem = problemOf(result);
    const latest = this.drafts.get(draft);
    const isOpen = latest !== undefined && latest === this.draft;
    if (problem !== undefined) {
      const canOverwrite = isOpen && (problem === 'changed' || problem === 'exists');
      const confirm = canOverwrite ? { label: 'Overwrite', run: () => this.save(true) } : undefined;
      return this.#report(`Not saved. ${formatProblem(problem, draft)}`, confirm);
    }
    batch(() => {
      if (isOpen) this.content.value = { kind: 'file', text: draft.text };
      // Whatever was typed while the save was under way is still unsaved.
      if (latest !== undefined) this.drafts.set({ ...latest, base: draft.text });
      this.notice.value = { text: `Saved ${codeSpan(draft.path)} on ${draft.machine}.` };
    });
  }

  discard(): void {
    const location = this.location.value;
    const run = (): Promise<void> => {
      this.drafts.delete(location);
      return this.open(
        this.content.value?.kind === 'not-found' ? resolve(location, '..') : location,
      );
    };
    const text = `Discard your changes to ${codeSpan(fileName(location.path))}?`;
    this.notice.value = { text, confirm: { label: 'Discard changes', run } };
  }

  /**
   * Returns the text to download, including unsaved edits. On failure, it shows the reason instead.
   */
  async export(): Promise<string | undefined> {
    if (this.text !== undefined) return this.text;
    const location = this.location.value;
    const result = await this.#read(location, DOWNLOAD_SIZE_MAX);
    if (result.kind === 'file') return result.text;
    const problem = result.kind === 'too-large' ? 'too-large-to-download' : problemOf(result);
    this.#report(formatProblem(problem ?? 'is-directory', location));
    return undefined;
  }

  /** Uploads into the open directory, or next to the open file. */
  async upload(files: readonly File[]): Promise<void> {
    const location = this.location.value;
    const { kind } = await this.#read(location);
    const isDirectory = kind === 'directory' || kind === 'powered-off';
    await this.#uploadTo(isDirectory ? location : resolve(location, '..'), files, false);
  }

  async #uploadTo(
    directory: FileLocation,
    files: readonly File[],
    overwrite: boolean,
  ): Promise<void> {
    const uploaded: string[] = [];
    const problems = new Set<string>();
    const existing: File[] = [];
    for (const file of files) {
      const target = resolve(directory, file.name);
      const outcome = await uploadFile(this.#request, file, target, overwrite);
      if (outcome === 'exists') existing.push(file);
      if (typeof outcome === 'string') problems.add(formatProblem(outcome, target));
      else {
        const changes = outcome.changes.join(', ');
        uploaded.push(codeSpan(file.name) + (changes && ` (${changes})`));
      }
    }
    await this.refresh();
    const where = `${codeSpan(directory.path)} on ${directory.machine}`;
    const summary = uploaded.length > 0 ? [`Uploaded ${uploaded.join(', ')} to ${where}.`] : [];
    const confirm = { label: 'Overwrite', run: () => this.#uploadTo(directory, existing, true) };
    this.notice.value = {
      text: [...problems, ...summary].join(' '),
      isProblem: problems.size > 0,
      ...(existing.length > 0 && { confirm }),
    };
  }

  #read(location: FileLocation, sizeMax = EDIT_SIZE_MAX): Promise<FileResult> {
    return this.#request({ type: 'read-path', ...location, sizeMax });
  }

  #report(text: string, confirm?: Notice['confirm']): void {
    this.notice.value = { text, isProblem: true, ...(confirm && { confirm }) };
  }
}
