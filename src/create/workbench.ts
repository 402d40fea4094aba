/*
 * The state of /create/: the draft, what the reader makes of it, its test and the lab that runs it.
 *
 * A page can show only one lab, so running an edited text reloads the page. tab-state.ts carries
 * the editor across the reload.
 */
import { computed, signal } from '@preact/signals';
import { encodeLabFile } from '../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument, LabSource, ReadReply } from '../../labs/host/protocol/lab-file.ts';
import { readLabFile } from '../document/markdown/read-lab-file.ts';
import { listPathEntries } from '../../labs/host/protocol/page-links.ts';
import { loadSitePages } from '../progress/path/site-pages.ts';
import { showLab } from '../document/markdown/show-lab.ts';
import type { LabSession } from '../lab/session/lab-session.ts';
import { openSheet } from '../ui/sheet.ts';
import { Adaptation } from './adaptation.ts';
import {
  createDraft,
  editDraft,
  fileNameOf,
  listDrafts,
  listUnsavedDrafts,
  type Draft,
} from './drafts.ts';
import { LabTest } from './lab-test.ts';
import type { MarkdownEditor } from './markdown-editor.ts';
import { openFile } from './open-file.ts';
import { saveTabState, type LastAdapt, type Tab } from './tab-state.ts';
import { startTrial } from '../document/markdown/trials.ts';

/** In the order in which they're listed. */
const SEVERITIES = ['error', 'warning', 'info'] as const;

export interface Problem {
  readonly severity: (typeof SEVERITIES)[number];
  readonly line: number;
  readonly message: string;
  /** What the failing command printed. */
  readonly output?: string;
}

const READ_AFTER_MS = 300;

export class Workbench {
  readonly draft;
  readonly tab = signal<Tab>('write');
  /** The result for the draft as it was at the last pause in typing. */
  readonly reading = signal<ReadReply | undefined>(undefined);
  readonly running = signal<LabDocument | undefined>(undefined);
  readonly session = signal<LabSession | undefined>(undefined);
  readonly test = signal<LabTest | undefined>(undefined);
  readonly adaptation = signal<Adaptation | undefined>(undefined);
  lastAdapt: LastAdapt | undefined;
  /** Why the last action didn't work. */
  readonly notice = signal('');
  readonly editor = signal<MarkdownEditor | undefined>(undefined);
  /** Holds the running lab's text. */
  readonly runningText = document.createElement('div');

  readonly lab = computed(() => {
    const reply = this.reading.value;
    return reply && 'lab' in reply ? reply.lab : undefined;
  });
  readonly isRunningDraft = computed(
    () =>
      this.running.value !== undefined && this.running.value.file.id === this.lab.value?.file.id,
  );
  readonly problems = computed(() => this.#findProblems());

  #timer: ReturnType<typeof setTimeout> | undefined;
  #reads = 0;
  /** The file to run after the reload that's under way. */
  #toRun: LabSource | undefined;

  constructor(draft: Draft) {
    this.draft = signal(draft);
  }

  edit(text: string): void {
    this.draft.value = editDraft(this.draft.value, text);
    this.notice.value = '';
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.read(), READ_AFTER_MS);
  }

  open(draft: Draft): void {
    this.closeTest();
    this.closeAdapt();
    this.draft.value = draft;
    this.reading.value = undefined;
    this.notice.value = '';
    this.tab.value = 'write';
    this.editor.value?.show(draft.text);
    void this.read();
  }

  /** Opens a text as a new draft, unless there's an identical one. */
  add({ name, ...source }: LabSource): void {
    const text = source.text.replaceAll(/\r\n?/g, '\n');
    const same = listDrafts().find((draft) => draft.text === text && draft.name === name);
    this.open(same ?? editDraft(createDraft(name, text), text));
  }

  async addFiles(files: readonly File[]): Promise<void> {
    const problems: string[] = [];
    for (const file of files) {
      const source = await openFile(file);
      if (typeof source === 'string') problems.push(source);
      else this.add(source);
    }
    this.notice.value = problems.join(' ');
  }

  /** Reads the draft now. Returns undefined if it has a mistake. */
  async read(): Promise<LabDocument | undefined> {
    clearTimeout(this.#timer);
    const turn = ++this.#reads;
    const reply = await this.#readSource(this.draft.value);
    if (turn === this.#reads) this.reading.value = reply;
    return reply && 'lab' in reply ? reply.lab : undefined;
  }

  /** Like `read`, but takes the author to the mistake. `action` completes "before you …". */
  async readFor(action: string): Promise<LabDocument | undefined> {
    if (this.draft.value.text.trim() === '') {
      this.notice.value = `Write or paste some Markdown before you ${action}.`;
      return undefined;
    }
    const lab = await this.read();
    const reply = this.reading.value;
    if (lab !== undefined || reply === undefined || 'lab' in reply) return lab;
    this.notice.value = `Fix line ${reply.mistake.line} before you ${action}.`;
    this.goToLine(reply.mistake.line);
    return undefined;
  }

  /** Like `readFor`, but a link also can't carry a path whose items are files beside it. */
  async readForLink(): Promise<LabDocument | undefined> {
    const lab = await this.readFor('share it');
    const [unlinked] = lab?.unlinked ?? [];
    if (unlinked === undefined) return lab;
    this.notice.value = `Fix line ${unlinked.line} before you share it.`;
    this.goToLine(unlinked.line);
    return undefined;
  }

  goToLine(line: number): void {
    this.tab.value = 'write';
    // The editor can't take the focus until its tab is shown.
    requestAnimationFrame(() => this.editor.value?.goToLine(line));
  }

  async run(): Promise<void> {
    const lab = await this.readFor('run it');
    if (lab === undefined) return;
    if (!lab.isLab) return void (this.tab.value = 'preview');
    if (this.running.value === undefined) {
      await this.start(lab.source, true);
      // The text that the page opened with may have started first.
      if ((this.running.peek() ?? lab).file.id === lab.file.id) return;
    }
    if (this.isRunningDraft.value) {
      if (!openSheet()) this.tab.value = 'preview';
      return;
    }
    this.#toRun = lab.source;
    // Without sessionStorage, only the URL can carry the text across the reload.
    if (!this.saveTab()) {
      history.replaceState(null, '', `#md=${await encodeLabFile(this.draft.value)}`);
    }
    location.reload();
  }

  /** Opens the page's one lab. On a phone, it's shown only if the author asked to run it. */
  async start({ name, text }: LabSource, isAsked: boolean): Promise<void> {
    const reply = text.trim() === '' ? undefined : await this.#readSource({ name, text });
    if (reply === undefined || !('lab' in reply) || this.running.value !== undefined) return;
    if (!reply.lab.isLab) return;
    this.running.value = reply.lab;
    startTrial(reply.lab.words.id);
    if (isAsked) openSheet();
    const onOpen = (session: LabSession): void => void (this.session.value = session);
    await showLab(reply.lab, this.runningText, { onOpen });
  }

  async startTest(): Promise<void> {
    const lab = await this.readFor('test it');
    if (lab === undefined) return;
    this.closeTest();
    if (lab.isLab) this.test.value = new LabTest(lab.file);
    else this.notice.value = 'This is a page of text, so it has no commands to test.';
  }

  closeTest(): void {
    this.test.value?.cancel();
    this.test.value = undefined;
  }

  /** Doesn't read the draft first, since the adapter can fix some files that have a mistake. */
  startAdapt(): void {
    const { text } = this.draft.value;
    if (text.trim() === '') this.notice.value = 'Paste a runbook before you adapt it.';
    else {
      const isSame = this.canReviseGuesses || this.lastAdapt?.text === text;
      this.adaptation.value ??= new Adaptation(
        isSame ? this.lastAdapt! : { text, choices: {} },
        text,
      );
    }
  }

  /** False once the author has edited the result, since adapting again would lose those edits. */
  get canReviseGuesses(): boolean {
    return this.lastAdapt?.applied === this.draft.value.text;
  }

  applyAdapted({ choices, original }: Adaptation, text: string): void {
    this.lastAdapt = { text: original, choices: choices.value, applied: text };
    if (text === this.draft.value.text) return;
    this.closeTest();
    if (this.editor.value) this.editor.value.replace(text);
    else this.edit(text);
    this.goToLine(1);
  }

  closeAdapt(): void {
    const open = this.adaptation.value;
    // Closing the dialog by accident mustn't lose the choices.
    if (open?.original === this.draft.value.text && open.guesses.value?.length) {
      this.lastAdapt = {
        text: open.original,
        choices: open.choices.value,
      };
    }
    open?.close();
    this.adaptation.value = undefined;
  }

  saveTab(): boolean {
    return saveTabState({
      draft: this.draft.value,
      lastAdapt: this.lastAdapt,
      unsaved: listUnsavedDrafts(),
      running: this.#toRun ?? this.running.value?.source,
      isRun: this.#toRun !== undefined,
      tab: this.tab.value,
      editor: this.editor.value?.takeSnapshot(),
    });
  }

  async #readSource({ name, text }: LabSource): Promise<ReadReply | undefined> {
    try {
      const source = { name: name || fileNameOf({ name, text }), text };
      const reply = await readLabFile(source);
      const isPath = 'lab' in reply && listPathEntries(reply.lab).length > 0;
      if (!isPath) return reply;
      return await readLabFile({ ...source, sitePages: Object.keys(await loadSitePages()) });
    } catch (error) {
      this.notice.value = (error as Error).message;
      return undefined;
    }
  }

  /** Lines from the test and the running lab count only while the text is the same. */
  #findProblems(): Problem[] {
    const reply = this.reading.value;
    if (reply === undefined) return [];
    if ('mistake' in reply) {
      const mistakes = [reply.mistake, ...(reply.mistake.others ?? [])];
      return mistakes.map(({ line, message }) => ({ line, message, severity: 'error' }));
    }
    const { id, warnings } = reply.lab.file;
    const test = this.test.value;
    const setup = this.isRunningDraft.value && this.session.value?.failure.value?.setup;
    const found: Problem[] = [
      ...(setup ? [{ ...setup, severity: 'error' as const }] : []),
      ...(test?.fileId === id ? test.problems.value : []),
      ...warnings.map((warning) => ({ ...warning, severity: 'warning' as const })),
    ];
    const unique = new Map(found.map((one) => [`${one.line} ${one.message}`, one]));
    return [...unique.values()].toSorted(
      (one, other) =>
        SEVERITIES.indexOf(one.severity) - SEVERITIES.indexOf(other.severity) ||
        one.line - other.line,
    );
  }
}
