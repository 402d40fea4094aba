import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Lesson } from '../../lessons/kit/definition/lesson.ts';

const HOME = '/root/';

/** The files that a lab puts in the workstation's home directory, by relative path. */
function homeFiles({ topology }: Lesson): [path: string, text: string][] {
  return Object.entries(topology.files ?? {})
    .filter(([path]) => path.startsWith(HOME))
    .map(([path, text]) => [path.slice(HOME.length), text]);
}

/**
 * Copies a lab's files to a folder, without overwriting the reader's work, and returns a summary.
 *
 * @throws If the lab has no files or the folder can't be written.
 */
export function copyLabFiles(lesson: Lesson, folder: string): string {
  const files = homeFiles(lesson);
  if (files.length === 0) throw new Error(`The lab '${lesson.words.id}' has no files.`);
  const written: string[] = [];
  const kept: string[] = [];
  for (const [path, text] of files) {
    const file = join(folder, path);
    if (existsSync(file)) {
      kept.push(path);
      continue;
    }
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text, { flag: 'wx' });
    written.push(path);
  }
  return (
    (written.length > 0 ? `Wrote to ${folder}: ${written.join(', ')}\n` : '') +
    (kept.length > 0 ? `Already in ${folder}, and left as they are: ${kept.join(', ')}\n` : '')
  );
}

/** The program that the reader writes, if this lab has one. */
export function exerciseOf(lesson: Lesson): string | undefined {
  const paths = homeFiles(lesson).map(([path]) => path);
  if (!paths.includes('kube.ts')) return undefined;
  return paths.find((path) => path !== 'kube.ts' && paths.includes(`solutions/${path}`));
}
