// Whatever a reader does, the account agrees with real requests, and the sentence with the account.
import { expect, test } from 'vitest';
import { apiMayFail } from '../../../labs/demos/common-facts.ts';
import type { Phase } from '../../../labs/demos/demo.ts';
import { frontPage } from '../../../labs/demos/front-page.ts';
import { demos } from '../../../labs/demos/index.ts';
import { exactly } from '../../../labs/observers/account/facts.ts';
import { ruleEdits, type RuleEdit } from '../../rules/edits.ts';
import { freshSeed, sampled } from '../../sampling.ts';
import { playDemo } from './play-demo.ts';
import { playLab } from './play-lab.ts';
import { Tally } from './send-requests.ts';

const firstSeed = freshSeed('account') % 100_000;
const withSeeds = (names: readonly string[], count: number) =>
  names.flatMap((name) =>
    Array.from({ length: count }, (_, at) => ({ name, at, seed: firstSeed + at })),
  );

function expectAgreement({ disagreements, verdicts }: Tally): void {
  expect(disagreements).toEqual([]);
  expect(verdicts.works + verdicts.fails, 'moments that were judged').toBeGreaterThan(0);
}

const demoRuns = [
  ...withSeeds(['front-page'], 200),
  ...withSeeds(
    demos.filter((demo) => demo !== frontPage).map(({ id }) => id),
    12,
  ),
];
const CI_SEEDS: Readonly<Record<string, number>> = {
  'front-page': 1,
  'second-failure': 1,
  'controllers-off': 1,
  'unready-pod': 1,
};

test.each(sampled(demoRuns, { ci: ({ at, name }) => at < (CI_SEEDS[name] ?? 0), deep: 80 }))(
  'the demo $name agrees with real requests, seed $seed',
  async ({ name, seed }) => {
    const tally = new Tally();
    await playDemo(
      demos.find(({ id }) => id === name)!,
      seed,
      tally,
    );
    expectAgreement(tally);
  },
);

test('the account agrees with real requests when a diverged member is cut off again', async () => {
  const tally = new Tally();
  await playDemo(
    demos.find(({ id }) => id === 'rule-quorum')!,
    51_397,
    tally,
  );
  expectAgreement(tally);
});

const labRuns = withSeeds(['stacked-3-2', 'external-3-3-2'], 100);

test.each(sampled(labRuns, { ci: ({ at }) => at === 1, deep: 24 }))(
  'the playground $name agrees with real requests, seed $seed',
  async ({ name, seed }) => {
    const tally = new Tally();
    await playLab(name, seed, tally);
    expectAgreement(tally);
  },
);

test.each([
  { moment: 'a frozen etcd leader wakes up', seed: 5673 },
  { moment: 'a frozen kube-proxy misses a new Service on the same node port', seed: 5911 },
  { moment: 'a frozen API server wakes up, and a kubelet hears of an eviction', seed: 36_155 },
])('the account agrees with real requests when $moment', async ({ seed }) => {
  const tally = new Tally();
  await playLab('external-3-3-2', seed, tally);
  expectAgreement(tally);
});

const isInCi = ({ isOnOffer, name }: RuleEdit): boolean =>
  isOnOffer && ['quorum', 'endpoints'].includes(name);
const editRuns = ruleEdits.map((edit, at) => ({ ...edit, seed: firstSeed + at }));

test.each(sampled(editRuns, { ci: isInCi }))(
  'a playground whose $name rule returns $returns agrees with real requests, seed $seed',
  async ({ seed, ...edit }) => {
    const tally = new Tally();
    await playLab('stacked-3-2', seed, tally, edit);
    expectAgreement(tally);
  },
);

test('finds a sentence that’s false in one order of switches', async () => {
  // It's true after one node is switched off, but not just after one of two is switched back on.
  const planted: Phase = {
    after: ({ off, seconds, used }) => seconds >= 15 || !off.includes(used.at(-1)!),
    asserts: [apiMayFail, exactly(1, 'host', { role: 'control-plane', isOn: false })],
    text: '**Everything still works.**',
  };
  const demo = { ...frontPage, phases: [planted, ...frontPage.phases] };
  const tally = new Tally();
  for (let seed = 0; seed < 10 && tally.disagreements.length === 0; seed++)
    await playDemo(demo, seed, tally);
  expect(tally.disagreements[0]).toMatch(
    /api (fails|unsettled), unlike “\*\*Everything still works/,
  );
});
