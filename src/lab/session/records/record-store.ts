/*
 * Saves the reader's inputs, so that a lab can be restored after a reload or a crash.
 *
 * - If two tabs have the same lab open, the first to write wins. The other shows a warning, and
 *   its work becomes a previous run: see timeline/leave-lab.ts.
 * - If storage is full, the saved data stays. Each input, and `retry`, tries to save it all again.
 * - If the record is full, the page warns that saving stopped.
 * - A large record is written only once its files are in IndexedDB: see file-texts.ts.
 * - An unreadable record is left untouched until the reader starts over.
 */
import { signal } from '@preact/signals';
import { INPUTS_KEPT } from '../../../../labs/host/protocol/protocol.ts';
import type {
  LabReply,
  OpenRequest,
  RecordedInput,
} from '../../../../labs/host/protocol/protocol.ts';
import { readProgress } from '../../../progress/passed-steps.ts';
import { changeTicks } from '../../../progress/save-steps.ts';
import { readTicks } from '../../../progress/ticks.ts';
import { replayOf, type RunHead } from './replay-request.ts';
import { StepPasses } from './step-passes.ts';
import { nameRun } from '../opening/choose-run.ts';
import { listActions, type Action } from './record-actions.ts';
import { storedKeys, textKeysOf, withDatabase } from './file-texts.ts';
import { headKey, LARGE_FORMAT, parseRecord, RECORD_FORMAT } from './record-format.ts';
import type { LabRecord } from './record-format.ts';
import { listChangedChunks } from './changed-chunks.ts';
import { formatOverflow, formatRecovery, formatReplay, recordNotes } from './record-notes.ts';
import {
  LAST_SCREEN_PREFIX,
  readStoredJson,
  readStoredText,
  writeText,
} from '../../../storage/stored.ts';
import { writeAtomically } from '../../../storage/write-atomically.ts';

/** The minimum interval between writes when only the clock has changed. */
const CLOCK_MS = 5_000;

/** What the URL asks for: a step to start at, a shared lab or a problem to reproduce. */
export interface UrlOptions {
  readonly step?: string;
  readonly link?: string;
  /** An entry of the troubleshooting reference, and the command lines that reproduce it. */
  readonly problem?: { readonly id: string; readonly script: readonly string[] };
}

export class RecordStore {
  /** A notice about the saved lab, or '' if there is none. */
  readonly note = signal('');
  /** All inputs so far, including terminal resizes and single keys. */
  readonly inputs = signal<readonly RecordedInput[]>([]);
  /** The name in the storage key. A lab opened from a step link or shared link gets its own. */
  readonly name: string;
  passedSteps = new StepPasses();
  readonly #lesson: string;
  /** How a lab with no inputs yet reaches the state that the URL asks for. */
  readonly #start: Pick<OpenRequest, 'script' | 'step'> | undefined;
  readonly #beside: string;
  readonly #build: string;
  readonly #problem: UrlOptions['problem'];
  /** Undefined until the lab has a record. */
  #head: RunHead | undefined;
  /** The stamp that this tab last read or wrote. */
  #stamp: string | undefined;
  /** How many inputs are in storage, and how many of those haven't changed since. */
  #stored = 0;
  #unchanged = 0;
  /** The stored record's text keys, joined. It's '' unless the record is large. */
  #textKeys = '';
  /** Whether a write is waiting for IndexedDB. */
  #isDeferred = false;
  /** Whether the reader has used the lab in this tab. */
  #isUsed = false;
  #hasUnstored = false;
  #writtenMs = 0;
  #isRecording = true;
  /** Whether the browser refused the last write. */
  #isRefused = false;
  /**
   * Suspends writes until the reader's next input. Set when the stored record comes from another
   * build, or is the only copy of a run that was cut short.
   */
  #isWaiting = false;
  /** How many inputs have been replayed so far. Undefined outside a replay. */
  #played: number | undefined;
  /** Set after a restore, because the lab's next report just repeats the replayed inputs. */
  #expectsEcho = false;

  constructor(lesson: string, build: string, { link, problem, step }: UrlOptions = {}) {
    this.#lesson = lesson;
    this.#start = step !== undefined ? { step } : problem && { script: problem.script };
    this.#beside =
      link !== undefined ? recordNotes.link : step !== undefined ? recordNotes.step : '';
    this.name = nameRun(lesson, { link, step }, problem?.id);
    this.#build = build;
    this.#problem = problem;
  }

  /** False for a lab from a link, which leaves the reader's own lab and its ticks alone. */
  get isOwn(): boolean {
    return this.name === this.#lesson;
  }

  /** False once another tab has written the record. */
  get isCurrent(): boolean {
    return this.#readStamp() === this.#stamp;
  }

  /** Whether the reader went on in this tab after another had taken over. */
  get hasDiverged(): boolean {
    return this.#hasUnstored && !this.isCurrent;
  }

  get isFromLink(): boolean {
    return this.#beside === recordNotes.link;
  }

  /** Reads the reader's own lab for this page: the one that opens without a link or step. */
  readOwnLab(): RecordStore {
    const problem = this.#problem;
    const own = new RecordStore(this.#lesson, this.#build, problem && { problem });
    own.#read();
    return own;
  }

  /** The current record, or undefined if there are no inputs. */
  get record(): LabRecord | undefined {
    if (this.#head === undefined || this.inputs.value.length === 0) return undefined;
    const { solving: _, ...head } = this.#head;
    const count = this.inputs.value.length;
    return {
      head: { ...head, ...this.passedSteps.forHead, format: RECORD_FORMAT, count, stamp: '' },
      inputs: this.inputs.value,
    };
  }

  /** Whether this browser already has a record of this lab. */
  get isKnown(): boolean {
    return readStoredText(headKey(this.name)) !== undefined;
  }

  get isSaving(): boolean {
    return this.#isRecording && !this.#isRefused;
  }

  /** The stored record's stamp, if that record has inputs and is the run in this tab. */
  get savedStamp(): string | undefined {
    const isSaved = this.isSaving && !this.#isWaiting && this.#stored > 0;
    return isSaved && this.isCurrent ? this.#stamp : undefined;
  }

  /** Loads a record into memory without storing it. */
  adopt({ head, inputs }: LabRecord): void {
    const { build, endUs, isRewound, passed, seed } = head;
    this.#head = { build, endUs, passed, ...(seed && { seed }), ...(isRewound && { isRewound }) };
    this.passedSteps = new StepPasses({ head, inputs }, this.#build);
    this.inputs.value = inputs;
  }

  /** Replaces the current run with `record`, and stores it. */
  exchange(record: LabRecord): void {
    // If saving stopped because the record was full, it can resume with a shorter one.
    this.#isRecording ||= this.#stored > 0 && this.isCurrent;
    if (this.isOwn && this.isCurrent) {
      changeTicks(this.#lesson, { untick: this.passedSteps.earned, tick: record.head.passed });
    }
    this.adopt(record);
    this.#unchanged = 0;
    this.#played = undefined;
    this.#write();
  }

  /** Builds the `open` request that restores the saved lab, with the steps in `given` passed. */
  open(given = this.isOwn ? readTicks(this.#lesson) : []): OpenRequest {
    if (this.isSaving) this.note.value = this.#beside;
    if (this.#head === undefined) this.#read();
    this.passedSteps.add(given, 0);
    const lesson = this.#lesson;
    const head = this.#head;
    if (head === undefined) {
      if (this.#start) return { type: 'open', lesson, ...this.#start };
      return { type: 'open', lesson, passed: given };
    }
    const { build, endedBy, isRewound, seed } = head;
    // Every rewind starts with the same steps, so that the standby can serve it.
    const passed = isRewound ? this.passedSteps.by(0) : [...new Set([...head.passed, ...given])];
    const request = { type: 'open', lesson, passed, ...(seed !== undefined && { seed }) } as const;
    if (endedBy !== undefined) this.note.value = formatRecovery(endedBy);
    this.#expectsEcho = this.inputs.value.length > 0;
    if (this.inputs.value.length === 0) return { ...request, ...this.#start };
    if (build !== this.#build) this.#isWaiting = true;
    this.#played = 0;
    return { ...request, replay: replayOf(head, this.inputs.value, this.#build) };
  }

  /** Call with every reply from the lab. */
  handleReply(reply: LabReply): void {
    if (reply.type === 'replaying') this.#played = reply.inputs;
    if (reply.type === 'boot' && reply.state === 'ready') this.#played = undefined;
    if (reply.type === 'replayed' && this.#head?.endedBy === undefined) {
      this.note.value = formatReplay(reply) || this.note.value;
    }
    if (reply.type === 'recorded') this.#handleInputs(reply);
    // Once the record is full, stop updating it, even though the lab keeps running.
    if (this.inputs.value.length >= INPUTS_KEPT) return;
    if (this.#head === undefined || this.#played !== undefined) return;
    if (reply.type === 'steps') {
      const passed = reply.steps.filter(({ state }) => state === 'passed').map(({ id }) => id);
      this.passedSteps.add(passed, this.inputs.value.length);
      if (passed.length === this.#head.passed.length) return;
      this.#head = { ...this.#head, passed };
      this.#writeHead();
    }
    if (reply.type === 'clock') {
      this.#head = { ...this.#head, endUs: reply.clock.nowUs };
      if (performance.now() - this.#writtenMs > CLOCK_MS) this.#writeHead();
    }
  }

  /** Saves whatever the browser has refused so far, if there's room now. */
  retry(): void {
    if (this.#isRefused) this.#write();
  }

  /** Saves the current clock. Call when the page unloads. */
  leave(): void {
    this.retry();
    if (this.#head !== undefined && this.#played === undefined) this.#writeHead();
  }

  /** The actions that had begun when the lab stopped. A paste counts as its first line. */
  listPlayed(): Action[] {
    const actions = listActions(this.inputs.value);
    const played = this.#played ?? Infinity;
    return actions.filter(({ index }, at) => index < played && index !== actions[at - 1]?.index);
  }

  /**
   * Ends the record just before an action that the reader chose. Its passed steps stay passed.
   *
   * @param isCopied Whether the whole run is stored elsewhere. If not, it isn't overwritten until
   * the reader's next input.
   */
  cutBefore({ index, name }: Action, isCopied: boolean): void {
    const inputs = this.inputs.value;
    this.#isRecording ||= this.#stored > 0 && this.isCurrent;
    this.#played = undefined;
    this.inputs.value = inputs.slice(0, index);
    this.#unchanged = Math.min(this.#unchanged, index);
    this.#head = { ...this.#head!, endUs: inputs[index]!.atUs, endedBy: name };
    this.passedSteps = new StepPasses(this.record);
    if (isCopied) this.#write();
    else this.#isWaiting = true;
  }

  /** Discards the run and its ticks. The course's progress is kept: see progress/ticks.ts. */
  startOver(): void {
    if (this.isOwn) changeTicks(this.#lesson, { untick: readProgress(this.#lesson) });
    this.passedSteps = new StepPasses();
    this.inputs.value = [];
    this.#unchanged = 0;
    this.#head = { build: this.#build, endUs: 0, passed: [] };
    this.#isRecording = true;
    this.#played = undefined;
    this.note.value = '';
    this.#stamp = this.#readStamp();
    writeText(LAST_SCREEN_PREFIX + this.name, undefined);
    this.#write();
  }

  #handleInputs(reply: Extract<LabReply, { type: 'recorded' }>): void {
    const { endUs, passed, record, seed, since, solving } = reply;
    const known = this.inputs.value;
    const isEcho = this.#expectsEcho && since === 0;
    this.#expectsEcho = false;
    // Ignore resizes, so that merely opening the page doesn't take over saving from another tab.
    const isNew = record.some(
      ({ input }, at) => input.type !== 'resize' && since + at >= known.length,
    );
    if (isNew) this.passedSteps.giveUndated();
    this.#isUsed ||= isNew;
    this.#hasUnstored ||= isNew;
    this.inputs.value = [...known.slice(0, since), ...record];
    this.#unchanged = Math.min(this.#unchanged, since);
    this.#head = { build: this.#build, seed, endUs, passed, solving };
    const isUpdate =
      !isEcho && record.some(({ input, results }) => results || input.type !== 'resize');
    if (isNew || (isUpdate && this.#isUsed && !this.#isWaiting)) this.#write();
    const overflow = formatOverflow(this.inputs.value);
    if (overflow !== '' && !this.#isRefused) this.#stop(overflow);
  }

  #read(): void {
    const found = parseRecord(this.name, readStoredText);
    if (typeof found === 'string') this.#stop(`${found} ${recordNotes.unreadable}`);
    if (typeof found !== 'object') return;
    this.#take(found);
  }

  #take({ head, inputs }: LabRecord): void {
    this.#head = head;
    this.passedSteps = new StepPasses({ head, inputs }, this.#build);
    this.inputs.value = inputs;
    this.#stored = this.#unchanged = inputs.length;
    this.#stamp = head.stamp;
    this.#textKeys = textKeysOf(inputs).join();
  }

  #readStamp(): string | undefined {
    const head = readStoredJson(headKey(this.name)) as { readonly stamp?: string } | undefined;
    return head?.stamp;
  }

  /** Stores the inputs that have changed, which usually means one or two chunks. */
  #write(): void {
    if (!this.#canSave()) return;
    const inputs = this.inputs.value;
    const keys = textKeysOf(inputs);
    const unsaved = keys.filter((key) => !storedKeys.has(key));
    if (unsaved.length > 0) return void this.#writeAfter(unsaved);
    const hasOtherFiles = keys.join() !== this.#textKeys;
    const pieces = listChangedChunks(this.name, inputs, hasOtherFiles ? 0 : this.#unchanged);
    const stamp = Math.random().toString(36).slice(2);
    if (!this.#storeHead(inputs.length, stamp, pieces, keys.length > 0)) return;
    this.#stored = this.#unchanged = inputs.length;
    this.#isWaiting = this.#hasUnstored = this.#isRefused = false;
    if (this.note.value === recordNotes.storageFull) this.note.value = formatOverflow(inputs);
    this.#stamp = stamp;
    this.#textKeys = keys.join();
    if (hasOtherFiles) void withDatabase(({ syncTexts }) => syncTexts());
  }

  /** Stores the files first, so that the stored record never refers to one that's missing. */
  async #writeAfter(keys: readonly string[]): Promise<void> {
    // The header in memory no longer matches the stored inputs.
    this.#isWaiting = true;
    if (this.#isDeferred) return;
    this.#isDeferred = true;
    const isSaved = await withDatabase(({ saveTexts }) => saveTexts(keys));
    this.#isDeferred = false;
    // The reader may have rewound or started over in the meantime.
    const isNeeded = textKeysOf(this.inputs.value).some((key) => keys.includes(key));
    if (!isSaved && isNeeded) return this.#becomeRefused();
    this.#write();
    if (!isNeeded) void withDatabase(({ syncTexts }) => syncTexts());
  }

  #writeHead(): void {
    const matchesInputs = this.#stored > 0 && !this.#isWaiting && !this.#isRefused;
    if (matchesInputs && this.#canSave()) this.#storeHead();
  }

  /** Whether this tab may still save. Stops saving if another tab has written the record. */
  #canSave(): boolean {
    if (this.#isRecording && !this.isCurrent) this.#stop(recordNotes.otherTab);
    return this.#isRecording;
  }

  /** The header must match its chunks, so they're stored together or not at all. */
  #storeHead(
    count = this.#stored,
    stamp = this.#stamp,
    pieces = new Map<string, string | undefined>(),
    isLarge = this.#textKeys !== '',
  ): boolean {
    this.#writtenMs = performance.now();
    const { solving, ...head } = this.#head!;
    const isSolving = solving !== undefined && (solving.lines.length > 0 || solving.isSetup);
    const text = JSON.stringify({
      format: RECORD_FORMAT,
      ...head,
      ...this.passedSteps.forHead,
      ...(isLarge && { format: LARGE_FORMAT }),
      ...(isSolving && { solving }),
      count,
      stamp,
    });
    const isStored = writeAtomically(pieces.set(headKey(this.name), text));
    if (!isStored) this.#becomeRefused();
    return isStored;
  }

  #becomeRefused(): void {
    this.#isRefused = true;
    this.note.value = recordNotes.storageFull;
  }

  #stop(why: string): void {
    this.#isRecording = false;
    this.note.value = why;
  }
}
