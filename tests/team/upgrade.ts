/* The upgrade steps in CHANGELOG.md, applied to a copy of a folder in kept/. */
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';

const KEPT = 'tests/team/kept';

const RENAMES = [
  ['./words.ts', './steps.ts'],
  ['LessonWords', 'LessonText'],
  ['SeenMachine', 'MachineSnapshot'],
  ['SeenObject', 'ObjectSnapshot'],
  ['withNames', 'withCoreDns'],
  ['withPast', 'withSetup'],
  ['seen', 'ensure'],
  ['shelved', 'manifestMoved'],
  ['fileSays', 'fileContains'],
  ['worked', 'succeeded'],
  ['outfit', 'profile'],
  ['guests', 'userPods'],
] as const;

/**
 * Returns the path of a copy, which the caller removes. It's inside the repository, where
 * `#course/lab` resolves.
 */
export function copyKept(): string {
  mkdirSync('.cache', { recursive: true });
  const folder = mkdtempSync('.cache/team-');
  cpSync(KEPT, folder, { recursive: true });
  return folder;
}

/** Renames `words.ts`, replaces each earlier name, and keeps what has no pin on generation 1. */
export function upgradeLabs(folder: string): string {
  for (const file of globSync(`${folder}/labs/*/words.ts`)) {
    renameSync(file, join(dirname(file), 'steps.ts'));
  }
  for (const file of globSync(`${folder}/labs/**/*.ts`)) {
    let text = readFileSync(file, 'utf8');
    for (const [earlier, now] of RENAMES) {
      text = text.replaceAll(new RegExp(`(?<!\\w)${earlier}\\b`, 'g'), now);
    }
    writeFileSync(file, text);
  }
  for (const file of globSync([`${folder}/labs/*/lesson.ts`, `${folder}/incidents/*.ts`])) {
    const text = readFileSync(file, 'utf8');
    if (text.includes('clusterGeneration')) continue;
    writeFileSync(file, text.replace(/^ {2}topology: /m, '  clusterGeneration: 1,\n$&'));
  }
  return folder;
}

/** Deletes the `<Step>` tags of the steps that `test:lab` has named, which makes them optional. */
export function upgradePage(text: string, named: readonly string[]): string {
  return text.replaceAll(/<Step\s+id="([^"]+)"[^>]*\/>/g, (tag, id: string) =>
    named.includes(id) ? '' : tag,
  );
}
