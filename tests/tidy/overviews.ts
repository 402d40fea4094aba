/*
 * The main file of each folder in labs/ must open with an overview: what the component
 * is in Kubernetes, how ours works, what it leaves out, and its sources. These guide a newcomer
 * through the tree. A folder that only groups files has a README.md instead.
 */
import { posix } from 'node:path';
import { isLessonFile, type Source } from './source.ts';

/** Folders whose main file isn't index.ts or named after the folder. */
const mainFiles: [folder: RegExp, file: string][] = [
  [/^labs\/shell$/, 'programs.ts'],
  [/^labs\/topology$/, 'cluster.ts'],
  [/^labs\/lessons(\/[^/]+)?$/, 'lesson.ts'],
];

const minOverviewLines = 3;

/** Reports folders in labs/ that have code but no overview. */
export function checkOverviews(sources: Source[]): string[] {
  const code = sources.filter(({ path }) => /^labs\/.*\.tsx?$/.test(path) && !isLessonFile(path));
  const texts = new Map(code.map(({ path, text }) => [path, text]));
  const folders = new Set(code.map(({ path }) => posix.dirname(path)));
  const readmes = sources.filter(({ path }) => posix.basename(path) === 'README.md');
  const withOverview = readmes.filter(({ text }) => countLines(text) > minOverviewLines);
  for (const { path, text } of withOverview) {
    const parent = posix.dirname(path);
    folders.delete(parent);
    // A table in the README may describe a subfolder that only groups files.
    for (const [, name] of text.matchAll(/^\| `([\w-]+)\/` +\|/gm))
      folders.delete(`${parent}/${name}`);
  }
  return [...folders].flatMap((folder) => {
    const candidates = mainFilesOf(folder);
    const mains = candidates.filter((path) => texts.has(path));
    if (mains.length === 0) return [`${folder}: no main file; expected ${candidates.join(' or ')}`];
    const hasOverview = mains.some((path) => startsWithOverview(texts.get(path) ?? ''));
    const problem = `start the file with an overview comment of at least ${minOverviewLines} lines`;
    return hasOverview ? [] : [`${mains[0]}:1: ${problem}`];
  });
}

function mainFilesOf(folder: string): string[] {
  const own = mainFiles.find(([pattern]) => pattern.test(folder))?.[1];
  const names = [own, `${posix.basename(folder)}.ts`, 'index.ts'];
  return names.filter((name) => name !== undefined).map((name) => `${folder}/${name}`);
}

/** Whether the file starts with a block comment that has at least three lines of text. */
function startsWithOverview(text: string): boolean {
  const comment = /^\/\*(.*?)\*\//s.exec(text.replace(/^#!.*\n/, '').trimStart())?.[1] ?? '';
  return countLines(comment) >= minOverviewLines;
}

function countLines(text: string): number {
  return text.split('\n').filter((line) => /\p{L}/u.test(line)).length;
}
