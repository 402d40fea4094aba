// The checks that `npm run check` and `npm run test:changed` share.
import { existsSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { teamFolder } from '../../src/curriculum/team-folder.ts';
import { runNode, type NodeOptions, type NodeResult } from '../test/runner/run-node.ts';

export interface Check {
  readonly name: string;
  /** Node's arguments. */
  readonly args: readonly string[];
  readonly advice?: string;
}

export type CheckResult = Check & NodeResult;

/** Fewer garbage collections in tools that parse the whole project. */
export const LARGE_HEAP = ['--min-semi-space-size=64', '--max-semi-space-size=128'];

export const hasTeam = ['pages', 'labs', 'incidents'].some((part) =>
  existsSync(`${teamFolder}/${part}`),
);

/** Both type checks need the declarations that a build or `astro sync` writes to .astro/. */
export const types: Check = {
  name: 'types',
  args: [
    'node_modules/typescript/bin/tsc',
    '--incremental',
    '--tsBuildInfoFile',
    'node_modules/.cache/quorate/types.tsbuildinfo',
  ],
};

/** Astro's checker is much slower than tsc, so it gets only the files that tsc can't read. */
export const astroTypes: Check = {
  name: 'Astro types',
  args: ['scripts/build/astro.mjs', 'check', '--noSync', '--tsconfig', 'tsconfig.astro.json'],
};

export const lint: Check = {
  name: 'lint',
  args: ['node_modules/oxlint/bin/oxlint', '--deny-warnings'],
};

export function prettierOn(paths: readonly string[]): Check {
  const options = ['--check', '--cache', '--ignore-unknown', '--log-level=warn'];
  return {
    name: 'format',
    args: ['node_modules/prettier/bin/prettier.cjs', ...options, ...paths],
    advice: 'Run `npm run format` to fix this.',
  };
}

const sizes: Check = {
  name: 'sizes',
  args: ['scripts/check/sizes.ts'],
  advice: 'The limits are in scripts/check/sizes.ts. See docs/performance.md.',
};

/** These read the built site. */
export const siteChecks: readonly Check[] = [
  { name: 'links', args: ['scripts/check/links.mjs'] },
  {
    name: 'browser support',
    args: ['scripts/check/browsers/check.ts'],
    advice:
      'Use an older feature, or guard this one. scripts/check/browsers/check-scripts.ts and' +
      ' check-styles.ts say what counts as a guard.',
  },
  // A team's labs are bundled into the workers, and may be any size.
  ...(hasTeam ? [] : [sizes]),
];

export async function runCheck(check: Check, how: NodeOptions): Promise<CheckResult> {
  const env = { ...how.env, ...(process.stdout.isTTY && { FORCE_COLOR: '1' }) };
  const args = [...LARGE_HEAP, ...process.execArgv, ...check.args];
  return { ...check, ...(await runNode(args, { ...how, env, isCaptured: true })) };
}

export function printFailures(results: readonly CheckResult[]): void {
  for (const { advice, name, output } of results.filter(({ exitCode }) => exitCode !== 0)) {
    const text = process.stdout.isTTY ? output : stripVTControlCharacters(output);
    console.log(`\n── ${name} ${'─'.repeat(Math.max(0, 60 - name.length))}\n${text.trim()}`);
    if (advice !== undefined) console.log(advice);
  }
}
