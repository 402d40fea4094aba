import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Session } from '../../../labs/host/session.ts';
import { isSelected } from '../../lessons/selected-lessons.ts';
import { observeOutcome, type Outcome } from './outcome.ts';
import { companionOf, readJson, type Sample } from './sample-files.ts';
import { sampleFiles } from './sample-sets.ts';
import {
  needsMigration,
  readSavedLab,
  replaySavedLab,
  withMigration,
  type MigrationOutput,
  type SavedLab,
} from './saved-lab.ts';
import { run } from './terminal.ts';

/**
 * For each sample, a command whose saved exit status depended on a race, so a replay can't
 * guarantee it. The command may exit differently, as long as the lab shows the reader a notice
 * about it.
 */
const RACES: Readonly<Record<string, string>> = {
  // These timed out because kube-proxy was still backing off after an API server outage. Each of
  // its watches draws a random delay, which no record stores.
  '4eab422/essentials-single-node': 'ssh worker-2 curl -sSf -m 3 -o /dev/null 10.99.214.29',
  'b6f1e498/apiserver': 'ssh worker-2 curl -sSf -m 3 -o /dev/null 10.107.104.60',
  'b6f1e498/tunnel': 'ssh worker-2 curl -sSf -m 3 -o /dev/null 10.100.183.101',
};

/** Steps that the reader had done ahead of their turn, which the checks of the day didn't count. */
const GAINED_STEPS: Readonly<Record<string, string>> = { 'ee9f1209/generation-6': 'wrong-proof' };

interface Expected extends Sample {
  readonly outcome: Outcome;
  readonly race: string | undefined;
}

export function labOfSample(name: string): string {
  return readJson<Sample>(sampleFiles.get(name)!).lesson;
}

/** Declares a test for each sample, or with `QUORATE_LAB`, for those of the named labs. */
export function testSamples(names: readonly string[]): void {
  it('each of these samples has an outcome', () => {
    const outcomes = names.map((name) => companionOf(sampleFiles.get(name)!, 'outcomes'));
    const missing = outcomes.filter((file) => !existsSync(file));
    expect(missing, 'Run `npm run record`').toEqual([]);
  });

  for (const name of names) {
    if (!isSelected(labOfSample(name))) continue;
    it(`the saved lab ${name} is fully restored`, () => expectSampleOpens(name));
  }
}

/** Uses the frozen build's stored output, which other-engines.full.test.ts checks. */
export async function expectSampleOpens(name: string): Promise<void> {
  const file = sampleFiles.get(name)!;
  const outcome = readJson<Outcome>(companionOf(file, 'outcomes'));
  const sample = readJson<Sample>(file);
  let saved = await readSavedLab(sample);
  const steps = saved.lab.words.steps.map(({ id }) => id);
  expect(steps, 'The reader’s passed steps').toEqual(expect.arrayContaining([...saved.passed]));
  if (needsMigration(saved)) {
    saved = withMigration(saved, readJson<MigrationOutput>(companionOf(file, 'migrations')));
  }
  const recorded = [...outcome.steps.split(' '), ...(sample.passed ?? [])];
  const passed = steps.filter(
    (id) => saved.passed.includes(id) || recorded.includes(id) || id === GAINED_STEPS[name],
  );
  await expectRestored(
    { ...sample, outcome: { ...outcome, steps: passed.join(' ') }, race: RACES[name] },
    saved,
  );
}

async function expectRestored(sample: Expected, saved: SavedLab): Promise<void> {
  const { report, session } = await replaySavedLab(saved);
  const outcome = observeOutcome(session);
  const answers = sample.answers.map(({ ask }) => ({ ask, answer: askLab(session, ask) }));
  const commands = sample.commands.map(({ line }, at) => ({
    line,
    code: session.commands[at]?.code,
  }));
  const raced = commands.find(
    ({ line, code }, at) => line === sample.race && code !== sample.commands[at]!.code,
  );
  const expected = sample.commands.map((one) => (one.line === raced?.line ? raced : one));
  expect(commands).toEqual(expected);
  expect(outcome).toEqual(sample.outcome);
  expect(answers).toEqual(sample.answers);
  expect(report.divergence?.saved.line).toBe(raced?.line);
  expect(report.isUnmigrated).toBeUndefined();
  expect(session.cluster.kernel.panics).toEqual([]);
}

/**
 * Runs a command, retrying on a timeout: etcdctl picks an endpoint at random, and the sample may
 * have left that member partitioned.
 */
function askLab(session: Session, question: string, attempts = 10): string {
  const answer = run(session, question);
  const mayRetry = attempts > 1 && answer.endsWith('Error: context deadline exceeded');
  return mayRetry ? askLab(session, question, attempts - 1) : answer;
}
