import { expect, onTestFinished, test, vi } from 'vitest';

const cases = Array.from({ length: 1_000 }, (_, at) => at);
const labs = ['quorum', 'quorum-2', 'incident/dns/loop', 'team/ours', 'wish'];
const DEEP = { DEEP: '1' };
const ALL = { DEEP: '1', DEEP_ALL: '1' };

async function load(variables: Record<string, string> = {}) {
  onTestFinished(() => {
    vi.unstubAllEnvs();
    vi.resetModules();
  });
  const unset = { DEEP: '', DEEP_ALL: '', QUORATE_SUBJECTS: '', QUORATE_WHOLE_SET: '' };
  for (const [name, value] of Object.entries({ ...unset, ...variables })) vi.stubEnv(name, value);
  vi.resetModules();
  return import('../sampling.ts');
}

test('CI runs the cases that a plan counts, names or describes', async () => {
  const { sampled } = await load();
  expect(sampled(cases)).toEqual([]);
  expect(sampled(cases, { ci: 2 })).toEqual([0, 1]);
  expect(sampled(9, { ci: 2 })).toEqual([1, 2]);
  expect(sampled(cases, { ci: (number) => number > 997 })).toEqual([998, 999]);
  expect(sampled(cases, { ci: ['no. 7'], name: (number) => `no. ${number}` })).toEqual([7]);
});

test('a renamed case can’t drop out of CI unnoticed', async () => {
  const { sampled } = await load();
  expect(() => sampled(labs, { ci: ['wish', 'whish'] })).toThrow('No case is named whish.');
});

test('a team’s cases always run, and so do those of a lab or incident under test', async () => {
  expect((await load()).sampled(labs)).toEqual(['team/ours']);
  const { sampled } = await load({ QUORATE_SUBJECTS: 'quorum,incident/dns' });
  expect(sampled(labs)).toEqual(['quorum', 'incident/dns/loop', 'team/ours']);
});

test('a deep run draws from the cases that CI leaves out, by its seed', async () => {
  const drawWith = async (seed: string): Promise<number[]> =>
    (await load({ ...DEEP, FUZZ_SEED: seed })).sampled(cases, { ci: 900, deep: 20 });
  const drawn = await drawWith('a');
  expect(new Set(drawn).size).toBe(20);
  expect(Math.min(...drawn)).toBeGreaterThanOrEqual(900);
  expect(await drawWith('a')).toEqual(drawn);
  expect(await drawWith('b')).not.toEqual(drawn);
  expect((await load(DEEP)).sampled(cases, { ci: 900 })).toEqual(cases.slice(900));
});

test('--all leaves out nothing', async () => {
  expect((await load(ALL)).sampled(cases, { ci: 2, deep: 0 })).toEqual(cases);
});

test.for([
  ['npm test', { QUORATE_WHOLE_SET: '1' }, 0],
  ['a deep run', DEEP, 1],
  ['a run of its file', {}, 1],
] as const)('a single sampled test in %s', async ([, variables, times]) => {
  const declare = vi.fn();
  (await load(variables)).sampled(declare)('a rare path');
  expect(declare).toHaveBeenCalledTimes(times);
});
