// Finds and reads the samples: saved labs that released builds wrote. See docs/compatibility.md.
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { listReleased, readText, root } from '../../../scripts/release/released/files.ts';

export interface Sample {
  readonly build: string;
  readonly lesson: string;
  readonly link: string;
  readonly commands: readonly { readonly line: string; readonly code: number }[];
  /** The steps that the original lab had passed, which its link may fail to list. */
  readonly passed?: readonly string[];
  /** Commands to run after the replay, with the output they had in the original lab. */
  readonly answers: readonly { readonly ask: string; readonly answer: string }[];
}

/** Samples that cover one scenario, such as typing a pod IP, instead of a whole lesson. */
export const SCENARIOS = 'tests/host/records/samples';

/** Each sample's file from the project root, by `COMMIT/NAME`, in the order of the names. */
export function findSamples(): ReadonlyMap<string, string> {
  const files: [name: string, file: string][] = [];
  for (const commit of readdirSync(root + SCENARIOS)) {
    for (const file of readdirSync(`${root}${SCENARIOS}/${commit}`)) {
      files.push([`${commit}/${basename(file, '.json')}`, `${SCENARIOS}/${commit}/${file}`]);
    }
  }
  for (const folder of listReleased('samples')) {
    const lesson = folder.split('/').at(-3);
    for (const file of readdirSync(root + folder)) {
      files.push([`${basename(file, '.json')}/${lesson}`, `${folder}/${file}`]);
    }
  }
  return new Map(files.sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** A released sample is never edited, so what tests learn about it goes in files of their own. */
export function companionOf(sample: string, kind: 'outcomes' | 'migrations'): string {
  return sample.replace('/samples/', `/${kind}/`);
}

export function readJson<T>(file: string): T {
  const text = readText(file);
  if (text === '') throw new Error(`${file} is missing. Run \`npm run record\`.`);
  return JSON.parse(text) as T;
}
