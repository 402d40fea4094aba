/* Reads the progress files that a team's lead has been sent. Nothing here writes to storage. */
import { readExport, type ExportOrigin } from '../file/progress-file.ts';
import { ProgressError, type Progress } from '../progress-data.ts';
import { sourceOf, type ProgressSource } from '../progress-source.ts';

export const COLLEAGUES_MAX = 100;
const FILES_MAX = 1_000;

export interface TeamFile {
  /** Its position among the files that have been read. */
  readonly id: number;
  readonly fileName: string;
  readonly modifiedMs: number;
  /** The file's name, if the file has none in it. */
  readonly name: string;
  /** The name without differences of case and spacing. */
  readonly nameKey: string;
  readonly isNamed: boolean;
  readonly exported: string | undefined;
  readonly origin: ExportOrigin | undefined;
  readonly source: ProgressSource;
  readonly achievements: ReadonlySet<string>;
}

/** A person, by their newest file. */
export interface Colleague extends TeamFile {
  /** Files that fit an earlier state of this person, but could be from someone with their name. */
  readonly presumedEarlier: readonly TeamFile[];
  readonly hasNamesake: boolean;
}

export interface Team {
  readonly files: readonly TeamFile[];
  /** What was wrong with the latest files. */
  readonly problems: readonly string[];
}

export async function addFiles(known: readonly TeamFile[], added: readonly File[]): Promise<Team> {
  const files = [...known];
  const problems: string[] = [];
  for (const file of added) {
    try {
      const read = await readTeamFile(file, files.length);
      if (files.some((other) => isSameFile(other, read))) continue;

      if (files.length >= FILES_MAX || listColleagues([...files, read]).length > COLLEAGUES_MAX) {
        problems.push(
          `The table holds ${COLLEAGUES_MAX} people and ${FILES_MAX} files, ` +
            `so it stops before ${file.name}.`,
        );
        break;
      }
      files.push(read);
    } catch (error) {
      if (!(error instanceof ProgressError)) throw error;
      problems.push(`${file.name}: ${error.message}`);
    }
  }
  return { files, problems };
}

/**
 * Groups the files by person, whatever order they came in.
 *
 * @param separated Files that the lead has said are from someone else.
 */
export function listColleagues(
  files: readonly TeamFile[],
  separated: readonly TeamFile[] = [],
): Colleague[] {
  const people = new Map<TeamFile, TeamFile[]>();
  for (const file of files.toSorted(compareNewestFirst)) {
    const namesakes = [...people.keys()].filter(({ nameKey }) => nameKey === file.nameKey);
    if (namesakes.some((newer) => isSameBrowser(newer, file))) continue;

    const successor = namesakes.find((newer) => couldFollow(newer, file));
    if (successor && !separated.includes(file)) people.get(successor)!.push(file);
    else people.set(file, []);
  }

  const newest = [...people.keys()].toSorted((one, other) => one.id - other.id);
  return newest.map((file) => ({
    ...file,
    presumedEarlier: people.get(file)!,
    hasNamesake: newest.some((other) => other !== file && other.nameKey === file.nameKey),
  }));
}

/** The day, and for namesakes, whose files often have one name too, what tells them apart. */
export function describeExportTime(colleague: Colleague, all: readonly Colleague[]): string {
  if (!colleague.hasNamesake) return colleague.exported ?? '';

  const time = formatExportTime(colleague);
  const alike = all.filter(
    (other) =>
      other.nameKey === colleague.nameKey &&
      other.fileName === colleague.fileName &&
      formatExportTime(other) === time,
  );
  return alike.length > 1 ? `${time} (${alike.indexOf(colleague) + 1})` : time;
}

/** In the browser's time zone. */
function formatExportTime({ exported = '', origin }: TeamFile): string {
  const date = new Date(origin?.atMs ?? NaN);
  const local = new Date(date.getTime() - date.getTimezoneOffset() * 60_000);
  return Number.isNaN(local.getTime())
    ? exported
    : local.toISOString().slice(0, -5).replace('T', ' ');
}

/** A file without an origin has only its day. Progress grows, so that decides within a day. */
function compareNewestFirst(one: TeamFile, other: TeamFile): number {
  const timeOf = ({ exported = '', origin }: TeamFile): number =>
    origin?.atMs ?? (Date.parse(exported) || 0);
  return timeOf(other) - timeOf(one) || other.achievements.size - one.achievements.size;
}

function isSameBrowser(one: TeamFile, other: TeamFile): boolean {
  return one.origin !== undefined && one.origin.browser === other.origin?.browser;
}

function couldFollow(newer: TeamFile, older: TeamFile): boolean {
  if (newer.origin && older.origin) return false;
  // Files without a name are all called by their date, so only a copy is taken for the same person.
  if (!older.isNamed && !hasAllOf(older, newer)) return false;
  return hasAllOf(newer, older);
}

function isSameFile(one: TeamFile, other: TeamFile): boolean {
  const describe = ({ exported, fileName, modifiedMs, name, origin }: TeamFile): string =>
    JSON.stringify([fileName, modifiedMs, name, exported, origin]);
  return describe(one) === describe(other) && hasAllOf(one, other) && hasAllOf(other, one);
}

function hasAllOf(file: TeamFile, other: TeamFile): boolean {
  return [...other.achievements].every((achievement) => file.achievements.has(achievement));
}

async function readTeamFile(file: File, id: number): Promise<TeamFile> {
  const { exported, name, origin, progress } = await readExport(file);
  const shown = name ?? file.name.replace(/\.json$/i, '');
  return {
    id,
    fileName: file.name,
    modifiedMs: file.lastModified,
    name: shown,
    nameKey: shown.normalize().toLowerCase().replaceAll(/\s+/g, ' '),
    isNamed: name !== undefined,
    exported,
    origin,
    source: sourceOf(progress),
    achievements: listAchievements(progress),
  };
}

/** What a person's later files have too: passed steps, resolved attempts and first answers. */
function listAchievements({ incidents, labs, pages }: Progress): Set<string> {
  const steps = Object.entries(labs).flatMap(([lab, ids]) => ids.map((id) => ['step', lab, id]));
  const attempts = Object.entries(incidents).flatMap(([incident, results]) =>
    results.map(({ attempt }) => ['attempt', incident, attempt]),
  );
  const firstAnswers = Object.entries(pages).flatMap(([page, { answers }]) =>
    Object.entries(answers).map(([question, [first]]) => ['answer', page, question, first]),
  );
  return new Set([...steps, ...attempts, ...firstAnswers].map((parts) => JSON.stringify(parts)));
}
