import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { findShellcheck, howToInstall } from '../../../scripts/test/browsers/shellcheck.mjs';
import { formatSections, readRunbooks } from '../../../src/runbooks/runbooks.ts';

const shellcheck = findShellcheck();
const isCI = !['', '0', 'false'].includes(process.env.CI ?? '');

/** A page's blocks that define functions, and the values that they read. */
function readSetUp(text: string): string {
  const blocks = text.match(/(?<=^```sh.*\n)[^]*?(?=^```)/gm)!;
  const functions = blocks.filter((block) => /^\w+\(\) /m.test(block));
  expect(functions).not.toEqual([]);
  // Several hosts' blocks can have the same function.
  const parts = [blocks[0], ...functions].flatMap((block) =>
    block.trim().split(/\n\n|(?<=BASH_VERSION:\?.*)\n/),
  );
  return [...new Set(parts)].join('\n');
}

test.for(readRunbooks())('the set-up blocks of $slug pass ShellCheck', ({ sections }, { skip }) => {
  // As with a browser, a missing one fails in CI, where nobody would notice a skip.
  skip(shellcheck === undefined && !isCI, howToInstall);
  expect(shellcheck, howToInstall).toBeDefined();
  const input = readSetUp(formatSections(sections));
  const flags = ['--norc', '--shell=bash', '--format=gcc', '-'];
  const { status, stdout } = spawnSync(shellcheck!, flags, { encoding: 'utf8', input });
  expect({ status, stdout }).toEqual({ status: 0, stdout: '' });
});
