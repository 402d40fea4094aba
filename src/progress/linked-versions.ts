/*
 * Lets a path count what a reader did in another version of a lab that travels in its link. Such a
 * lab's id is a hash of its text, so a correction makes it a new lab. So its passed steps are
 * also stored by position, under a name that says what the lab was (format linked-version 1):
 *
 *     quorate:progress:1:markdown/HASH                              ["drain-it"]
 *     quorate:progress:1:markdown/HASH/1.TASKS.STEPS.NAME.TITLE     ["1"]
 *
 * So it's exported, imported and removed with the lab's own progress.
 */
import type { LabDocument } from '../../labs/host/protocol/lab-file.ts';
import { writeStoredJson } from '../storage/stored.ts';
import { checksumOf } from './checksum.ts';
import type { LabOutline } from './outline.ts';
import { readProgress, STEPS_PREFIX } from './passed-steps.ts';
import type { ProgressSource } from './progress-source.ts';

const VERSION = /^markdown\/\w+\/1\.(\w+)\.(\w+)\.(\w+)\.(\w+)$/;

/** The name under which a lab's steps are stored by position. */
export function nameVersion({ file, source, words }: LabDocument): string {
  const checks = file.steps.map((step) =>
    step.checks.flatMap(({ commands }) => commands.map(({ text }) => text)),
  );
  const tasks = [file.setup.map(({ text }) => text), file.files, checks];
  // Every incident has the same step, so its id says nothing.
  const steps = file.isIncident ? tasks : file.steps.map(({ id }) => id);
  const checksums = [tasks, steps, source.name, words.title].map(checksumOf);
  return `${words.id}/1.${checksums.join('.')}`;
}

/** True for a name from `nameVersion`, whose steps only repeat the lab's own. */
export function isVersionName(name: string): boolean {
  return VERSION.test(name);
}

export function saveVersionSteps(lab: LabDocument): void {
  const name = nameVersion(lab);
  const known = readProgress(name);
  const passed = readProgress(lab.words.id);
  const positions = lab.words.steps.flatMap(({ id }, at) =>
    passed.includes(id) ? String(at + 1) : [],
  );
  const added = positions.filter((position) => !known.includes(position));
  if (added.length > 0) writeStoredJson(STEPS_PREFIX + name, [...known, ...added]);
}

/** @param version From `nameVersion`, for `lab`. */
export function withOtherVersions(
  source: ProgressSource,
  lab: LabOutline,
  version: string,
): ProgressSource {
  const versions = source.labs().filter((other) => isSameLab(version, other));
  const positions = versions.flatMap((other) => source.steps(other));
  const passed = lab.guided.filter((_, at) => positions.includes(String(at + 1)));
  return {
    ...source,
    steps: (id) => (id === lab.id ? [...source.steps(id), ...passed] : source.steps(id)),
  };
}

function isSameLab(version: string, other: string): boolean {
  const [, ...ours] = VERSION.exec(version) ?? [];
  const [, ...theirs] = VERSION.exec(other) ?? [];
  const [hasTasks, hasSteps, hasName, hasTitle] = ours.map((part, at) => part === theirs[at]);
  // Either only its wording changed, or a command was corrected under the same headings.
  return Boolean(hasTasks ? hasName || hasTitle : hasSteps && hasName && hasTitle);
}
