import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect } from 'vitest';
import { findIncidentLab } from '../../../labs/host/incident/find-lab.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { parts } from '../../../labs/host/parts.ts';
import type { Replay } from '../../../labs/host/protocol/protocol.ts';
import { startMigration } from '../../../labs/host/records/start-migration.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import type { Lab, Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { listReleased } from '../../../scripts/released/files.ts';
import { readLink, readMark } from '../../../src/lab/records/lab-link.ts';
import { onDisturbedEngine } from './disturbed-engine.ts';
import type { Sample } from './make-samples.ts';
import { run } from './terminal.ts';

/** Samples that cover one scenario, such as typing a pod IP, instead of a whole lesson. */
const SCENARIOS = 'tests/host/records/samples';

/** Each sample's file, by `COMMIT/NAME`. */
const files = new Map<string, string>();
for (const commit of readdirSync(SCENARIOS)) {
  for (const file of readdirSync(`${SCENARIOS}/${commit}`)) {
    files.set(`${commit}/${basename(file, '.json')}`, `${SCENARIOS}/${commit}/${file}`);
  }
}
for (const folder of listReleased('samples')) {
  const lesson = folder.split('/').at(-3);
  for (const file of readdirSync(folder)) {
    files.set(`${basename(file, '.json')}/${lesson}`, `${folder}/${file}`);
  }
}

export const samples = [...files.keys()].sort();

/** One of each kind runs in `npm test`, the others in `npm run test:full`. */
export const quickSamples = [
  '49e033c/quorum',
  '49e033c/wish',
  '9da4934/service-ip',
  'd78f7ba/quorum',
  'fc912e0/quorum',
];

/** The other samples, in two halves so that they use two cores. */
export function fullSamples(half: 0 | 1): string[] {
  return samples.filter((name) => !quickSamples.includes(name)).filter((_, at) => at % 2 === half);
}

/**
 * For each sample, a command whose saved exit status depended on a race, so a replay can't
 * guarantee it. The command may exit differently, as long as the lab shows the reader a notice
 * about it.
 */
const RACES: Readonly<Record<string, string>> = {
  // These timed out because kube-proxy was still backing off after an API server outage.
  'b6f1e498/apiserver': 'ssh worker-2 curl -sSf -m 3 -o /dev/null 10.107.104.60',
  'b6f1e498/tunnel': 'ssh worker-2 curl -sSf -m 3 -o /dev/null 10.100.183.101',
};

const VARIANTS = process.env['DEEP'] === '1' ? ['a', 'b', 'c'] : ['a'];

/**
 * Opens a sample as the page would, first on the current simulator and then with changed timing.
 */
export async function expectSampleOpens(name: string): Promise<void> {
  const text = readFileSync(files.get(name)!, 'utf8');
  const sample = { ...(JSON.parse(text) as Sample), race: RACES[name] };
  const record = await readLink(sample.lesson, readMark(sample.link)!);
  if (typeof record === 'string') throw new Error(record);
  const { head, inputs } = record;
  const lab = findLesson(sample.lesson) ?? findIncidentLab(sample.lesson)!;
  const saved = { ...head, record: inputs, isOfOtherBuild: true };
  const { migration, seed = head.seed! } = (await startMigration(lab, head.seed, parts)) ?? {};
  const replay = (await migration?.migrate(saved)) ?? saved;
  await expectRestored(sample, lab, seed, replay, 'today’s engine');
  for (const variant of VARIANTS) {
    await onDisturbedEngine(variant, () =>
      expectRestored(sample, lab, seed, replay, `disturbed engine ${variant}`),
    );
  }
}

async function expectRestored(
  sample: Sample & { readonly race: string | undefined },
  lesson: Lab,
  seed: string,
  replay: Replay,
  engine: string,
): Promise<void> {
  const session = await openSession({ lesson, seed });
  const report = await playRecord(session, replay);
  const answers = sample.answers.map(({ ask }) => ({ ask, answer: askLab(session, ask) }));
  const commands = sample.commands.map(({ line }, at) => ({
    line,
    code: session.commands[at]?.code,
  }));
  const raced = commands.find(
    ({ line, code }, at) => line === sample.race && code !== sample.commands[at]!.code,
  );
  const expected = sample.commands.map((saved) => (saved.line === raced?.line ? raced : saved));
  expect(commands, engine).toEqual(expected);
  expect(answers, engine).toEqual(sample.answers);
  expect(report.divergence?.saved.line, engine).toBe(raced?.line);
  expect(report.isUnmigrated, engine).toBeUndefined();
  expect(session.cluster.kernel.panics, engine).toEqual([]);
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
