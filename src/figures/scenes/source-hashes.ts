/* Hashes the files that a lab's scenes depend on. `labs` is the path of the labs/ folder. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';

/** The simulator imports the kit and these two lessons itself, so they count as part of it. */
const IN_A_LESSON = /^(?:lessons\/(?!kit\/|landing\/|playground\/)[^/]+|demos)\//;

const TEST_OR_LEFTOVER = /(?:\.test\.ts|~|\.(?:swp|orig|rej|bak|DS_Store))$/;
/** A README in `files/` is different: the lab puts it on the workstation. */
const OVERVIEW = /(?<!\bfiles\/.*)README\.md$/;
const GENERATED = /^(?:demos\/|lessons\/[^/]+\/)?(?:released|scenes)$|^scene-hashes\.txt$/;

/** Everything except the demos and the lessons' own folders. */
export function hashSimulator(labs: string): string {
  return hashFolder(labs, (path) => !IN_A_LESSON.test(path));
}

/** A lesson's folder, those of the lessons that it imports from, and the kit. */
export function hashLesson(labs: string, lesson: string): string {
  const names = new Set([lesson, 'kit']);
  for (const name of names) {
    const folder = `${labs}/lessons/${name}`;
    for (const path of listSources(folder).filter((one) => one.endsWith('.ts'))) {
      const imports = readFileSync(`${folder}/${path}`, 'utf8').matchAll(/\.\.\/([\w-]+)\//g);
      for (const [, other] of imports) names.add(other!);
    }
  }
  const hash = createHash('sha256');
  for (const name of names) hash.update(hashFolder(`${labs}/lessons/${name}`));
  return hash.digest('hex');
}

export function hashFolder(folder: string, isWanted = (_path: string): boolean => true): string {
  return hashFiles(folder, listSources(folder).filter(isWanted));
}

/** The hashes are committed, so they mustn't depend on a checkout's line endings. */
function hashFiles(folder: string, paths: readonly string[]): string {
  const hash = createHash('sha256');
  for (const path of paths) {
    const text = readFileSync(`${folder}/${path}`, 'utf8').replaceAll('\r\n', '\n');
    hash.update(`${path}\n`).update(text);
  }
  return hash.digest('hex');
}

/** Paths relative to `folder`. No lab reads its tests, docs, or generated or backup files. */
function listSources(folder: string, below = ''): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(`${folder}/${below}`, { withFileTypes: true })
    .filter(({ name }) => !TEST_OR_LEFTOVER.test(name) && !GENERATED.test(below + name))
    .filter(({ name }) => !OVERVIEW.test(below + name))
    .flatMap((entry) =>
      entry.isDirectory() ? listSources(folder, `${below}${entry.name}/`) : [below + entry.name],
    )
    .sort();
}
