import { describe, expect, test } from 'vitest';
import recorded from '../baseline.json' with { type: 'json' };
import { commandWorkloads } from '../command-workloads.ts';
import type { Figure } from '../figure.ts';
import { nodeWorkloads } from '../node-workloads.ts';
import { siteWorkloads } from '../site-workloads.ts';
import { parseOptions, select, UsageError } from './options.ts';
import { measurePairs, type Side } from './pairs.ts';
import { formatSummary, judge, judgePairs } from './verdict.ts';

const figure: Figure = { id: 'one', name: 'One', unit: 'ms', reading: 'value' };
const baseline = { node: 24, values: { one: 1_000 } };
const workloads = [...nodeWorkloads, ...siteWorkloads, ...commandWorkloads];

test.each<[Partial<Figure>, value: number, status: string, limit?: number]>([
  [{ marginPercent: 5 }, 1_050, 'ok', 1_050],
  [{ marginPercent: 5 }, 1_051, 'failed', 1_050],
  [{ marginPercent: 5 }, 950, 'ok', 1_050],
  [{ marginPercent: 5 }, 949, 'improved', 1_050],
  [{ marginPercent: 5, id: 'unrecorded' }, 1, 'failed'],
  [{ marginPercent: 5, budget: 1_020 }, 1_020, 'ok', 1_020],
  [{ marginPercent: 5, budget: 1_020 }, 1_021, 'failed', 1_020],
  [{ marginPercent: 5, budget: 2_000 }, 1_051, 'failed', 1_050],
  [{ budget: 80 }, 80, 'ok', 80],
  [{ budget: 80 }, 80.1, 'failed', 80],
  [{ target: 50 }, 50, 'ok', 50],
  [{ target: 50 }, 5_000, 'over-target', 50],
  [{ target: 50, isRate: true }, 51, 'ok', 50],
  [{ target: 50, isRate: true }, 49, 'over-target', 50],
  [{}, 5_000, 'ok'],
  [{ marginPercent: 5 }, 0, 'failed'],
  [{ target: 50 }, NaN, 'failed'],
])('with %j, %d is %s', (rule, value, status, limit) => {
  const verdict = judge({ ...figure, ...rule }, value, baseline, 24);
  expect([verdict.status, verdict.limit]).toEqual([status, limit]);
});

test('on another version of Node, counts and budgets still fail but byte baselines do not', () => {
  const statusOf = (rule: Partial<Figure>): string =>
    judge({ ...figure, marginPercent: 5, ...rule }, 2_000, baseline, 26).status;
  expect(statusOf({})).toBe('failed');
  expect(statusOf({ dependsOnNode: true })).toBe('over-target');
  expect(statusOf({ dependsOnNode: true, budget: 1_500 })).toBe('failed');
});

test('the summary separates failures from missed targets', () => {
  const rules = [{ id: 'heap', budget: 80 }, { id: 'task', target: 50 }, { id: 'fine' }];
  const verdicts = rules.map((rule) => judge({ ...figure, ...rule }, 90, baseline, 24));
  expect(formatSummary(verdicts, 12.3).split('\n')).toEqual([
    expect.stringMatching(/^Missed a target/),
    '  task: 90 ms, and the target is at most 50',
    expect.stringMatching(/^Failed/),
    '  heap: 90 ms is over the budget of 80',
    'bench: 3 figures in 12 s, 1 failed, 1 over target',
  ]);
});

describe('against another build', () => {
  /** The other build always measures 100. */
  async function compare(ours: number[], rule: Partial<Figure> = {}) {
    const order: Side[] = [];
    const compared = { ...figure, ...rule };
    const pairs = await measurePairs(compared, 2, (side) => {
      order.push(side);
      return side === 'ours' ? ours.shift()! : 100;
    });
    return { ...judgePairs(compared, pairs), order };
  }

  test('the builds take turns to go first', async () => {
    const order = ['ours', 'theirs', 'theirs', 'ours'];
    expect(await compare([90, 120])).toMatchObject({ status: 'ok', slowdown: 1.05, order });
  });

  test('a burst of load passes after more runs, and a lasting slowdown fails', async () => {
    expect(await compare([300, 300, 100, 100, 100, 100])).toMatchObject({ status: 'ok' });
    expect(await compare([150, 150, 100, 150, 150, 150])).toMatchObject({ status: 'failed' });
  });

  test('a figure that is measured once gets one pair, even if that fails', async () => {
    const once = await compare([150, 100, 100, 100, 100, 100], { isMeasuredOnce: true });
    expect(once).toMatchObject({ status: 'failed', slowdown: 1.5, order: ['ours', 'theirs'] });
  });

  test('a rate fails when it falls', async () => {
    expect(await compare([200, 200], { isRate: true })).toMatchObject({ status: 'ok' });
    const halved = await compare([50, 50, 50, 50, 50, 50], { isRate: true });
    expect(halved).toMatchObject({ status: 'failed', slowdown: 2 });
  });
});

describe('the command line', () => {
  const idsFor = (line: string): string[] =>
    select(workloads, parseOptions(line.split(' '))).flatMap(({ figures }) =>
      figures.map(({ id }) => id),
    );

  test.each([
    [
      'first-answer-time',
      ['stacked', 'quorum', 'essentials'].map((id) => `${id}-first-answer-time`),
    ],
    ['wait-rewind.ts', ['wait-rewind']],
    ['wait-reopen --update', ['wait-reopen-steps', 'wait-reopen-messages']],
    ['idle-tab --against main', ['idle-tab-cpu', 'idle-tab-cpu-after-action']],
    ['deployment-100.ts', ['deployment-100']],
    ['quorum-boot --update', ['quorum-boot-steps', 'quorum-boot-messages']],
    ['deployment --against main 3', ['deployment-100', 'deployment-1000']],
  ])('%s selects %j', (line, ids) => {
    expect(idsFor(line)).toEqual(ids);
  });

  test.each([
    'nothing',
    'etcd api',
    '--against',
    '--against main 0',
    '--against main --update',
    '--fast',
    'designer --against main',
  ])('%s is refused', (line) => {
    expect(() => idsFor(line)).toThrow(UsageError);
  });
});

test('every workload and figure has its own id', () => {
  for (const all of [workloads, workloads.flatMap(({ figures }) => figures)]) {
    const ids = all.map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids)]);
  }
});

test('`--against` knows how to sample each figure of the site that it compares', () => {
  const compared = siteWorkloads.filter(({ figures }) => figures.some(({ compare }) => compare));
  expect(compared.filter(({ inChromium }) => !inChromium)).toEqual([]);
});

test('baseline.json has exactly the figures that need a baseline, each once', () => {
  const figures = workloads.flatMap((workload) => workload.figures);
  const gated = figures.filter(({ marginPercent }) => marginPercent !== undefined);
  expect(Object.keys(recorded.values)).toEqual(gated.map(({ id }) => id));
});
