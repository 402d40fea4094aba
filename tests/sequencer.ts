import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { createSecondsLookup } from '../scripts/test/runner/durations.ts';
import { parseShard } from '../scripts/test/runner/shards.ts';

/** Starts the files that took the longest first, so that the cores finish together. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const pathOf = ({ moduleId }: TestSpecification): string =>
      relative(this.ctx.config.root, moduleId).replaceAll('\\', '/');
    // `npm run test:changed` starts with the tests nearest to the change, to fail early.
    const nearest = process.env['QUORATE_FIRST']?.split(',') ?? [];
    const compare = compareFiles(createSecondsLookup(), nearest);
    return files.toSorted((a, b) => compare(pathOf(a), pathOf(b)));
  }
}

export function compareFiles(
  secondsOf: (file: string) => number,
  nearest: readonly string[],
): (a: string, b: string) => number {
  const place = (path: string): number => {
    const at = nearest.indexOf(parseShard(path).file);
    return at === -1 ? nearest.length : at;
  };
  const seconds = (path: string): number => {
    const { count, file } = parseShard(path);
    return secondsOf(file) / count;
  };
  return (a, b) => place(a) - place(b) || seconds(b) - seconds(a) || (a < b ? -1 : 1);
}
