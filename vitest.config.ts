import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { teamAlias } from './scripts/build/team-alias.mjs';
import { SlowestFirst } from './tests/sequencer.ts';

const labs = fileURLToPath(new URL('labs/', import.meta.url)).replaceAll('\\', '/');
// Tests, JSON, and imports with a query such as `?worker&url` still need Vite.
const engine = new RegExp(
  labs.replace(/[$()*+.?[\]^{|}]/g, '\\$&') + '[^?]*(?<!\\.json|\\.test\\.ts)$',
);

/** The test commands split slow files: see scripts/test/runner/shards.ts. */
const shards = process.env['QUORATE_SHARDS'];

export default defineConfig({
  resolve: { alias: teamAlias },
  test: {
    environment: 'node',
    setupFiles: ['tests/setup.ts'],
    include: [
      'tests/**/*.test.ts',
      'labs/**/*.test.ts',
      ...(shards ? [`${shards}/**/*.test.ts`] : []),
    ],
    exclude: ['tests/browser/**', 'node_modules/**'],
    // The engine keeps nothing between two clusters. So files may share a process, which then reads
    // and compiles it once: that was two thirds of the work.
    isolate: false,
    // Node loads the engine itself: Vitest's module runner turns each cross-module call into a
    // getter lookup.
    server: { deps: { external: process.features.typescript ? [engine] : [] } },
    // The simulator creates many short-lived objects, so a larger young generation saves time.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=128'],
    sequence: { sequencer: SlowestFirst },
    // Without this, one core is left idle: on a machine with two, half of them.
    maxWorkers: '100%',
    // Patient, for machines with much else to do: a test that passes does not wait.
    testTimeout: process.env['DEEP'] === '1' ? 1_200_000 : 240_000,
    // A deep run's sample may leave a file or a shard without cases.
    passWithNoTests: process.env['DEEP'] === '1',
    hookTimeout: 240_000,
    expect: { poll: { timeout: 20_000 } },
  },
});
