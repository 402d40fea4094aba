/*
 * The format shared by all transcripts: `#` lines and empty lines are prose, `!` and `$` lines are
 * run, and everything else is their output, without empty lines. Each file is re-rendered and
 * compared as a whole, so a change in behaviour shows up as a diff. UPDATE_TRANSCRIPTS=1 rewrites
 * the files instead. Review that diff, because it is a claim about how Kubernetes behaves.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

/** Runs one line of a transcript and returns its output lines. */
export type RunLine = (line: string) => readonly string[];

export function render(text: string, run: RunLine): string {
  return text
    .split('\n')
    .flatMap((line) => {
      if (line.startsWith('!') || line.startsWith('$'))
        return [line, ...run(line).filter((printed) => printed !== '')];
      return line === '' || line.startsWith('#') ? [line] : [];
    })
    .join('\n');
}

/**
 * Defines a test for each `.txt` file in a folder, each with a fresh runner from `driver`.
 * @param choose picks the files to compare. An update rewrites all of them.
 */
export function testTranscripts(
  title: string,
  folder: URL,
  driver: () => RunLine,
  choose = (names: string[]): string[] => names,
): void {
  const isUpdate = process.env['UPDATE_TRANSCRIPTS'] === '1';
  const names = readdirSync(folder).filter((name) => name.endsWith('.txt'));
  describe(title, () => {
    test.each(isUpdate ? names : choose(names))('%s replays with the same output', (name) => {
      const file = new URL(name, folder);
      const text = readFileSync(file, 'utf8');
      const rendered = render(text, driver());
      if (isUpdate) writeFileSync(file, rendered);
      else expect(rendered).toBe(text);
    });
  });
}
