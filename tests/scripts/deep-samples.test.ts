import { globSync, readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { deepKinds, casesThatFit } from '../deep-kinds.ts';

const cases = Array.from({ length: 1_000 }, (_, at) => at);
const isInCi = (one: number): boolean => one < 900;

async function loadDepth(variables: Record<string, string>) {
  onTestFinished(() => {
    vi.unstubAllEnvs();
    vi.resetModules();
  });
  const all = { DEEP: '', DEEP_ALL: '', ...variables };
  for (const [name, value] of Object.entries(all)) vi.stubEnv(name, value);
  vi.resetModules();
  return import('../depth.ts');
}

test('CI tries its own cases, and --all tries every one', async () => {
  const ci = await loadDepth({});
  expect(ci.sample('saved labs', cases, isInCi)).toEqual(cases.slice(0, 900));
  expect(ci.sample('saved labs', cases)).toEqual(cases);
  expect(ci.sampleSeeds('long outages', { ci: 2, all: 9 })).toEqual([1, 2]);
  expect(ci.sampleSize('YAML documents', { ci: 2, all: 9 })).toBe(2);
  const all = await loadDepth({ DEEP: '1', DEEP_ALL: '1' });
  expect(all.sample('saved labs', cases, isInCi)).toEqual(cases);
  expect(all.sampleSize('saved labs', { ci: 2, all: 9_000 })).toBe(9_000);
});

test('the seed decides which of the cases outside CI a deep run tries', async () => {
  const drawWith = async (seed: string): Promise<number[]> =>
    (await loadDepth({ DEEP: '1', FUZZ_SEED: seed })).sample('saved labs', cases, isInCi);
  const drawn = await drawWith('a');
  expect(new Set(drawn).size).toBe(casesThatFit(deepKinds['saved labs']));
  expect(drawn.filter(isInCi)).toEqual([]);
  expect(await drawWith('a')).toEqual(drawn);
  expect(await drawWith('b')).not.toEqual(drawn);
});

test('every deep run has the divided cases that CI doesn’t', async () => {
  expect((await loadDepth({})).divide(cases, isInCi)).toEqual(cases.slice(0, 900));
  expect((await loadDepth({ DEEP: '1' })).divide(cases, isInCi)).toEqual(cases.slice(900));
  expect((await loadDepth({ DEEP: '1', DEEP_ALL: '1' })).divide(cases, isInCi)).toEqual(cases);
});

test('a new kind shrinks the other samples', () => {
  const kind = { secondsEach: 1, share: 1 };
  expect(casesThatFit(kind, [kind, kind])).toBe(casesThatFit(kind, [kind]) / 2);
});

test('each kind is sampled by a test', () => {
  const code = globSync('tests/**/*.ts')
    .filter((file) => !/deep-(?:kinds|samples)/.test(file))
    .map((file) => readFileSync(file, 'utf8'))
    .join();
  const sampled = [...code.matchAll(/\bsample\w*(?:<.*>)?\(\s*'(.+?)'/g)].map(([, kind]) => kind);
  expect(Object.keys(deepKinds).filter((kind) => !sampled.includes(kind))).toEqual([]);
});
