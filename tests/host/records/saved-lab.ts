// Opens a sample's link as the page would: reads it, migrates it if it's old, and replays it.
import { findIncidentLab } from '../../../labs/host/incident/find-lab.ts';
import { compileLab } from '../../../labs/host/markdown/index.ts';
import { readDocument } from '../../../labs/host/markdown/read-document.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { parts } from '../../../labs/host/parts.ts';
import { decodeLabFileLink } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument, LabSource } from '../../../labs/host/protocol/lab-file.ts';
import type { RecordedInput, Replay } from '../../../labs/host/protocol/protocol.ts';
import { parseSeed } from '../../../labs/host/protocol/seed.ts';
import { startMigration } from '../../../labs/host/records/start-migration.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import type { Lab } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { readLink, readMark } from '../../../src/lab/session/records/lab-link.ts';
import type { Sample } from './sample-files.ts';

export interface SavedLab {
  readonly lab: Lab;
  readonly seed: string;
  /** The steps that the reader had passed. */
  readonly passed: readonly string[];
  readonly replay: Replay;
}

/** What a frozen build adds to a record from before format 5. */
export interface MigrationOutput {
  readonly seed: string;
  readonly migration: NonNullable<Replay['migration']>;
  /** For each input, the fields that the record lacked. */
  readonly inputs: readonly Partial<RecordedInput>[];
}

export async function readSavedLab({
  lesson,
  link,
}: Pick<Sample, 'lesson' | 'link'>): Promise<SavedLab> {
  const record = await readLink(lesson, readMark(link)!);
  if (typeof record === 'string') throw new Error(record);
  const { head, inputs } = record;
  const lab = findLesson(lesson) ?? findIncidentLab(lesson) ?? (await readMarkdownLab(link));
  // The page stores a run under its lab's id, so another id would lose it.
  if (lab.words.id !== lesson) throw new Error(`The link opens ${lab.words.id}, not ${lesson}.`);
  const replay = { ...head, record: inputs, isOfOtherBuild: true };
  return { lab, seed: head.seed!, passed: head.passed, replay };
}

async function readMarkdownLab(link: string): Promise<Lab> {
  const source = await decodeLabFileLink(/#md=([^&]*)/.exec(link)?.[1] ?? '');
  if (typeof source === 'string') throw new Error(source);
  return compileLab(readMarkdown(source).file);
}

export function readMarkdown(source: LabSource): LabDocument {
  const reply = readDocument(source);
  if ('mistake' in reply) throw new Error(reply.mistake.message);
  return reply.lab;
}

export function needsMigration({ seed }: SavedLab): boolean {
  return parseSeed(seed).release !== undefined;
}

/** Replays the record on the frozen build of the release that saved it. */
export async function runMigration(saved: SavedLab): Promise<MigrationOutput> {
  const started = (await startMigration(saved.lab, saved.seed, parts))!;
  const { migration, record } = await started.migration.migrate(saved.replay);
  const inputs = record.map((input, at) => {
    const before: Record<string, unknown> = { ...saved.replay.record[at] };
    return Object.fromEntries(Object.entries(input).filter(([key, now]) => now !== before[key]));
  });
  return { seed: started.seed, migration: migration!, inputs };
}

export function withMigration(saved: SavedLab, output: MigrationOutput): SavedLab {
  const { inputs, migration, seed } = output;
  const record = saved.replay.record.map((input, at) => ({ ...input, ...inputs[at] }));
  return { ...saved, seed, replay: { ...saved.replay, record, migration } };
}

/**
 * The stored steps count as passed. The others are checked before each input, as in a rewind, since
 * a step's state may be gone by the end.
 */
export async function replaySavedLab({ lab, passed, replay, seed }: SavedLab) {
  const session = await openSession({ lesson: lab, seed, passed });
  session.beforeInput = () => void session.checkSteps();
  const report = await playRecord(session, replay);
  session.beforeInput = undefined;
  return { session, report };
}
