/* The file that readers export and import. Format: progress-file 1 (docs/site.md). */
import { checksumOf } from '../checksum.ts';
import type { IncidentResult } from '../incident-results.ts';
import { decodeUpload } from '../../ui/decode-upload.ts';
import { formatOfKey, isPracticeKey } from '../practice/stored-formats.ts';
import {
  isAnswers,
  isEdition,
  isName,
  isPagePath,
  isRecord,
  isResults,
  isStrings,
  ProgressError,
  type PageProgress,
  type Progress,
} from '../progress-data.ts';

const TYPE = 'quorate-progress';
const FORMAT = 1;
export const FILE_MAX_BYTES = 1_000_000;
const QUOTED_MAX_CHARACTERS = 60;
const NAME_MAX_CHARACTERS = 80;

const FOREIGN = 'This isn’t a Quorate progress file. Choose one saved with “Export progress”.';
const LAB_FILE =
  'This is a saved lab, not a progress file. Go to its chapter and click More (⋯) in the lab,' +
  ' then “Open a file”.';
const RETRY = 'Export it again.';

/** Tells colleagues with one name apart, and puts one person's files in order. */
export interface ExportOrigin {
  /** Random, and the same for all of a browser's exports. */
  readonly browser: string;
  /** In milliseconds since 1970. */
  readonly atMs: number;
}

export interface ProgressExport {
  readonly progress: Progress;
  readonly exported: string | undefined;
  /** The reader's name, if they exported the file from a path. */
  readonly name: string | undefined;
  /** Only with a name, and not from releases up to 0.5.0. */
  readonly origin: ExportOrigin | undefined;
}

export function formatProgressFile(
  progress: Progress,
  exported: string,
  name?: string,
  origin?: ExportOrigin,
): string {
  const file = {
    type: TYPE,
    format: FORMAT,
    exported,
    name,
    origin,
    ...checksumsOf(progress),
    ...progress,
  };
  // Pure ASCII survives an editor or mail client that assumes a legacy encoding.
  return `${JSON.stringify(file, undefined, 2)}\n`.replace(
    /[\u007f-\uffff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Throws a ProgressError unless the whole file is valid. */
export async function readProgressFile(file: Blob): Promise<Progress> {
  return (await readExport(file)).progress;
}

/** Like `readProgressFile`, with what the file says about itself. */
export async function readExport(file: Blob): Promise<ProgressExport> {
  if (file.size > FILE_MAX_BYTES) {
    throw new ProgressError('The file is too large. A progress file can be at most 1 MB.');
  }
  const buffer = await file.arrayBuffer().catch(() => {
    throw new ProgressError('The browser couldn’t read the file. Check that it still exists.');
  });
  const decoded = decodeUpload(new Uint8Array(buffer));
  if (decoded === 'binary') {
    throw new ProgressError('The file contains binary data. A progress file is JSON in UTF-8.');
  }
  if (decoded === 'unknown-encoding') {
    throw new ProgressError(`The file isn’t valid UTF-8 or UTF-16 text. ${RETRY}`);
  }
  const json = parseJson(decoded.text.trim());
  const progress = checkFile(json);
  const { exported, name, origin } = json as Record<string, unknown>;
  const isDate = typeof exported === 'string' && /^\d{4}-\d\d-\d\d$/.test(exported);
  const shown = typeof name === 'string' ? name.trim().slice(0, NAME_MAX_CHARACTERS) : '';
  return {
    progress,
    exported: isDate ? exported : undefined,
    name: shown || undefined,
    origin: toOrigin(origin),
  };
}

function toOrigin(value: unknown): ExportOrigin | undefined {
  const { atMs, browser } = Object(value);
  const isValid = typeof browser === 'string' && browser !== '' && Number.isSafeInteger(atMs);
  return isValid ? { browser, atMs } : undefined;
}

function parseJson(text: string): unknown {
  if (text === '') throw new ProgressError(`The file is empty. ${RETRY}`);
  if (/^https?:\S*#lab=/.test(text)) throw new ProgressError(LAB_FILE);
  try {
    return JSON.parse(text);
  } catch {
    throw new ProgressError(explainSyntaxError(text));
  }
}

/** Browsers word their JSON errors differently, and none names the likely cause. */
function explainSyntaxError(text: string): string {
  const isOurs = text.includes(TYPE) || `{"type":"${TYPE}`.startsWith(text.replace(/\s/g, ''));
  if (!isOurs) return FOREIGN;
  const syntax = text.replace(/"(?:[^"\\\n]|\\.)*(?:"|\\?$)/gm, '');
  if (/[“”„‘’«»]/.test(syntax)) {
    return `The file has curly “smart” quotes where JSON needs straight ones. ${RETRY}`;
  }
  if (/[^\S \t\n]/.test(syntax)) {
    return `The file has non-breaking or other special spaces, which JSON doesn’t allow. ${RETRY}`;
  }
  if (syntax.split('{').length > syntax.split('}').length) {
    return `The file is truncated: its end is missing. ${RETRY}`;
  }
  return `The file is damaged: it isn’t valid JSON. ${RETRY}`;
}

function checkFile(file: unknown): Progress {
  if (!isRecord(file) || file['type'] !== TYPE) throw new ProgressError(FOREIGN);
  const { format } = file;
  if (Number.isSafeInteger(format) && Number(format) > FORMAT) {
    throw new ProgressError(
      `The file is from a newer version of the course (format ${format}; this site reads ` +
        `format ${FORMAT}). Import it on an up-to-date site.`,
    );
  }
  if (format !== FORMAT) throw damaged('“format” is missing or invalid');
  const progress: Progress = {
    labs: checkSection(file, 'labs', isName, (steps) => (isStrings(steps) ? steps : undefined)),
    pages: checkSection(file, 'pages', isPagePath, toPage),
    incidents: checkSection(file, 'incidents', isName, toResults),
    ...('editions' in file && { editions: checkSection(file, 'editions', isName, toEdition) }),
    ...('practice' in file && {
      practice: checkSection(file, 'practice', isPracticeKey, toPractice),
    }),
  };
  const { checksum, practiceChecksum } = checksumsOf(progress);
  if (file['checksum'] !== checksum || file['practiceChecksum'] !== practiceChecksum) {
    throw damaged('its contents changed after it was exported, so the checksum doesn’t match');
  }
  return progress;
}

function checkSection<T>(
  file: Record<string, unknown>,
  section: keyof Progress,
  isValidName: (name: string) => boolean,
  convert: (value: unknown, name: string) => T | undefined,
): Record<string, T> {
  const entries = file[section];
  if (!isRecord(entries)) throw damaged(`“${section}” is missing or invalid`);
  return Object.fromEntries(
    Object.entries(entries).map(([name, value]) => {
      const converted = isValidName(name) ? convert(value, name) : undefined;
      if (converted !== undefined) return [name, converted];
      throw damaged(`“${name.slice(0, QUOTED_MAX_CHARACTERS)}” in “${section}” is invalid`);
    }),
  );
}

function toPage(value: unknown): PageProgress | undefined {
  const { answers, pending, revealed } = Object(value);
  const isValid = isAnswers(answers) && isStrings(pending) && isStrings(revealed);
  return isValid ? { answers, pending, revealed } : undefined;
}

function toEdition(value: unknown): number | undefined {
  return isEdition(value) ? value : undefined;
}

function toPractice(value: unknown, key: string): unknown {
  const format = formatOfKey(key);
  if (format !== undefined) return format.isValid(value) ? value : undefined;
  throw new ProgressError(
    'The file has results from a newer version of the course. Import it on an up-to-date site.',
  );
}

function toResults(value: unknown): IncidentResult[] | undefined {
  return isResults(value) ? value.map(withKnownFields) : undefined;
}

export function withKnownFields(result: IncidentResult): IncidentResult {
  const { attempt, cause, hints, isSolutionShown, seconds, date } = result;
  return { attempt, cause, hints, isSolutionShown, seconds, date };
}

function damaged(why: string): ProgressError {
  return new ProgressError(`The file is damaged: ${why}. ${RETRY}`);
}

/**
 * These detect damage that leaves the JSON valid, such as an autocorrected apostrophe in an answer.
 * `practice` has its own, so that a site without review still accepts the rest of the file.
 */
function checksumsOf({ labs, pages, incidents, practice }: Progress) {
  return {
    checksum: checksumOf([labs, pages, incidents]),
    practiceChecksum: practice && checksumOf(practice),
  };
}
