/*
 * The storage format of a record. The header and chunks of inputs have separate keys, so that a
 * keystroke writes at most a few kilobytes.
 *
 *     quorate:record:quorum      {"format":6,"build":…,"seed":…,"count":70,"endUs":…, …}
 *     quorate:record:quorum:0    the first chunk of inputs, as JSON
 *     quorate:record:quorum:1    the second chunk
 *
 * A large record is stored in format 7, without the texts of its saved files: see file-texts.ts.
 *
 * Every release must read what earlier ones wrote. tests/host/stored/ has a sample of each format.
 */
import {
  formatSeed,
  parseSeed,
  UNNAMED_GENERATION,
  type Seed,
} from '../../../../labs/host/protocol/seed.ts';
import { INPUTS_KEPT, type RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import type { SolverProgress } from '../../../../labs/host/protocol/solver-progress.ts';
import { withTexts, type ReadFileText } from './file-texts.ts';
import {
  isCount,
  isAction,
  isObject,
  isRecordedInput,
  isText,
  listOf,
  optional,
  shape,
} from './record-input.ts';

/** For any change that an older release would misread, raise this above `LARGE_FORMAT`. */
export const RECORD_FORMAT = 6;
/** Used only if the saved files are too large for format 6, so older releases can read the rest. */
export const LARGE_FORMAT = 7;

/** The number of inputs in a stored chunk. */
export const CHUNK_SIZE = 64;

export interface RecordHead {
  readonly format: typeof RECORD_FORMAT;
  /** The build that made the record. The same commands may take longer in another build. */
  readonly build: string;
  /** Names the starting cluster, revision and generation. Missing before the lab has run. */
  readonly seed?: string;
  /** Changes whenever inputs are written, so that a tab can detect another tab's writes. */
  readonly stamp: string;
  /** The number of inputs. */
  readonly count: number;
  /** The simulated time that the lab had reached. */
  readonly endUs: number;
  /** The ids of the passed steps. */
  readonly passed: readonly string[];
  /** How many inputs there were when each passed. See step-passes.ts for those that it lacks. */
  readonly passedAt?: readonly (readonly [step: string, count: number])[];
  /** Set until a rewind's replay has checked which further steps had passed by its end. */
  readonly isRewound?: true;
  /** The state of a solution that was still running. */
  readonly solving?: SolverProgress;
  /** The first action that was left out when the lab went back after a crash or hang. */
  readonly endedBy?: string;
}

/** Everything needed to replay a lab. */
export interface LabRecord {
  readonly head: RecordHead;
  readonly inputs: readonly RecordedInput[];
}

export const headKey = (lesson: string): string => `quorate:record:${lesson}`;
export const chunkKey = (lesson: string, piece: number): string => `${headKey(lesson)}:${piece}`;

/** Reads a key from the browser's storage, or from a fake in tests. */
export type ReadText = (key: string) => string | undefined;

/**
 * Reads a lab's saved record.
 *
 * @returns undefined if there is none, or an error message for the reader if it's unreadable
 */
export function parseRecord(
  lesson: string,
  read: ReadText,
  readFile?: ReadFileText,
): LabRecord | string | undefined {
  const text = read(headKey(lesson));
  if (text === undefined) return undefined;
  return readRecord(parse(text), (piece) =>
    withTexts(parse(read(chunkKey(lesson, piece)) ?? ''), readFile),
  );
}

/** Validates and migrates a parsed record. Returns a message for the reader if it can't be read. */
export function readRecord(
  head: unknown,
  readPiece: (piece: number) => unknown,
): LabRecord | string {
  if (!isObject(head) || typeof head['format'] !== 'number') return DAMAGED;
  if (head['format'] > LARGE_FORMAT) return NEWER;
  const format = head['format'];
  if (!isHead(head)) return DAMAGED;
  const inputs: RecordedInput[] = [];
  for (let piece = 0; inputs.length < head.count; piece++) {
    const part = readPiece(piece);
    if (!Array.isArray(part) || part.length === 0) return DAMAGED;
    if (part.some((one) => one?.input?.textKey !== undefined)) return FILES_MISSING;
    if (!part.every(isRecordedInput)) return DAMAGED;
    inputs.push(...part.slice(0, head.count - inputs.length));
  }
  if (format < RECORD_FORMAT) return { head: migrateHead(head, format), inputs };
  return { head: { ...head, format: RECORD_FORMAT }, inputs };
}

/**
 * Upgrades an old record's header. Its seed is tagged with the only cluster generation that existed
 * then. Before format 5, it also gets the release that wrote the record, so that the lab first
 * replays the inputs on that release. See labs/host/records/releases/.
 */
function migrateHead({ seed = '', ...rest }: RecordHead, format: number): RecordHead {
  const head = { ...rest, format: RECORD_FORMAT } as const;
  // A record without inputs has nothing to replay, so its seed is dropped.
  if (head.count === 0) return head;
  // Format 1 predates lesson revisions and keyed values.
  const saved: Seed =
    format === 1
      ? { base: seed, revision: 1, isSequential: true, release: '49e033c' }
      : { ...parseSeed(seed), ...(format < 5 && { release: 'b6f1e498' }) };
  return { ...head, seed: formatSeed({ ...saved, generation: UNNAMED_GENERATION }) };
}

const DAMAGED = 'This lab’s saved data is damaged.';
export const FILES_MISSING =
  'This lab’s files couldn’t be read from browser storage. Reload to try again.';
const NEWER = 'This lab was saved by a newer version of the site.';

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const isSolving = shape({
  step: optional(isText),
  busy: optional(isText),
  lines: listOf(isAction),
  tries: listOf(Array.isArray),
});

const isHead = shape({
  format: (format) => isCount(format) && (format as number) >= 1,
  build: isText,
  seed: optional(isText),
  stamp: isText,
  count: (count) => isCount(count) && (count as number) <= INPUTS_KEPT,
  endUs: isCount,
  passed: listOf(isText),
  passedAt: optional(listOf((one) => Array.isArray(one) && isText(one[0]) && isCount(one[1]))),
  solving: optional(isSolving),
  endedBy: optional(isText),
}) as (value: unknown) => value is RecordHead;
