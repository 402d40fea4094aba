import { afterEach, describe, expect, expectTypeOf, it, vi } from 'vitest';
import { loadedModules, loadModule, SECOND, type Task } from '../../labs/cluster/kernel/index.ts';
import { runWithImports, type ModuleTable } from '../../labs/host/modules/index.ts';
import type * as awk from '../../labs/shell/awk/index.ts';
import { parts } from '../../labs/host/parts.ts';
import type { OpenRequest, Recording } from '../../labs/host/protocol/protocol.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { makeHosts, spawn } from '../cluster/kernel/bare-lab.ts';
import { LabHarness } from './lab-harness.ts';

const preloaded = new Map(loadedModules);
afterEach(() => {
  loadedModules.clear();
  for (const [name, exports] of preloaded) loadedModules.set(name, exports);
});

const AWK = "awk 'BEGIN { print 6 * 7 }'";
const quorum = findLesson('quorum')!;

async function open(
  lesson: Lesson,
  request: Partial<OpenRequest> = {},
  modules: ModuleTable = {},
): Promise<LabHarness> {
  const harness = new LabHarness({
    ...parts,
    labs: [lesson],
    modules: { ...parts.modules, ...modules },
  });
  await harness.open({ lesson: lesson.words.id, speed: 0, ...request });
  return harness;
}

function enter(harness: LabHarness, line: string): void {
  harness.send({ type: 'type', terminal: 'workstation', text: `${line}\r` });
}

async function recordOf(harness: LabHarness): Promise<Recording> {
  const count = harness.all('record').length;
  harness.send({ type: 'ask-record' });
  return vi.waitUntil(() => harness.all('record')[count], { interval: 1, timeout: 60_000 });
}

/** Plays a scenario with every module preloaded, then with none, and expects the same run. */
async function expectSameRun(play: () => Promise<LabHarness>): Promise<void> {
  const warm = await play();
  const expected = await recordOf(warm);
  loadedModules.clear();
  const cold = await play();
  expect(await recordOf(cold)).toEqual(expected);
  expect(cold.output()).toBe(warm.output());
  expect(loadedModules.has('awk')).toBe(true);
}

// Checked by `npm run check`, not at run time.
it('infers the exports of a module from its name', () => {
  expectTypeOf(loadModule('awk')).toEqualTypeOf<Task<typeof awk>>();
  // @ts-expect-error: no module has this name
  loadModule('gawk');
});

describe('a missing module', () => {
  it('stops the clock and every other thread until it is supplied', async () => {
    const { kernel, hosts } = makeHosts(1);
    const order: unknown[] = [];
    loadedModules.clear();
    spawn(hosts[0], function* () {
      order.push(yield* loadModule('awk'), yield* loadModule('regex'));
    });
    spawn(hosts[0], function* () {
      order.push('other thread');
    });
    expect(kernel.run(SECOND)).toBe(false);
    kernel.afterStall(() => order.push('input'));
    expect([kernel.nowUs, order]).toEqual([0, []]);
    expect(() => kernel.run(SECOND)).toThrow("Module 'awk' isn't loaded");
    const table = { awk: () => Promise.resolve('a'), regex: () => Promise.resolve('b') };
    await runWithImports(table, kernel.runTask(SECOND));
    expect([kernel.nowUs, order]).toEqual([SECOND, ['a', 'b', 'other thread', 'input']]);
  });

  it('lets the lab answer the watchdog during a slow download', async () => {
    loadedModules.delete('awk');
    const harness = await open(quorum, { speed: 1 }, { awk: () => new Promise(() => undefined) });
    enter(harness, AWK);
    harness.pass(20_000);
    harness.send({ type: 'ask-record' });
    expect(harness.replies.at(-1)).toEqual({ type: 'loading' });
    expect(harness.all('crash')).toEqual([]);
  });

  it('is downloaded for Solve, and for a link to a step', async () => {
    const [first, second] = quorum.words.steps;
    loadedModules.delete('solver');
    const linked = await open(quorum, { step: second!.id });
    expect((await recordOf(linked)).passed).toEqual([first!.id]);

    loadedModules.delete('solver');
    const solved = await open(quorum, { speed: 1 });
    solved.send({ type: 'solve', step: first!.id });
    expect((await recordOf(solved)).solving.step).toBe(first!.id);
  });

  it('is reported as a network failure if the download fails', async () => {
    loadedModules.delete('awk');
    const harness = await open(quorum, {}, { awk: () => Promise.reject(new Error('offline')) });
    enter(harness, AWK);
    harness.send({ type: 'skip', byUs: SECOND });
    harness.pass(100);
    await expect.poll(() => harness.all('crash')).toMatchObject([{ cause: 'no-network' }]);
  });
});

describe('loading on demand gives the same run as preloading', () => {
  async function typeAndWait(line: string): Promise<LabHarness> {
    const harness = await open(quorum);
    enter(harness, line);
    enter(harness, 'etcdctl put a b');
    harness.send({ type: 'skip', byUs: 3 * SECOND });
    while ((await recordOf(harness)).skipUs > 0) harness.pass(50);
    expect(harness.output()).toMatch(/42[^]*OK/);
    return harness;
  }

  it.each([AWK, `sleep 1; ${AWK}`])('for `%s` and the input queued after it', (line) =>
    expectSameRun(() => typeAndWait(line)),
  );

  it('for a reboot, which also shuts etcd down', async () => {
    const { name } = quorum.topology.machines.find(({ role }) => role === 'etcd')!;
    const past = [`ssh ${name} reboot; sleep 10`, AWK];
    await expectSameRun(() => open({ ...quorum, topology: { ...quorum.topology, past } }));
    expect([...loadedModules.keys()]).toEqual(expect.arrayContaining(['shutdown', 'etcd-methods']));
  });

  it('for the setup commands that run before a lesson opens', () =>
    expectSameRun(() => open({ ...quorum, topology: { ...quorum.topology, past: [AWK] } })));

  it.each([false, true])(
    'during a replay (recorded by another build: %s)',
    async (isOfOtherBuild) => {
      const replay = { ...(await recordOf(await typeAndWait(AWK))), isOfOtherBuild };
      await expectSameRun(() => open(quorum, { replay }));
    },
  );

  it('when taking over from another host', async () => {
    const recording = await recordOf(await typeAndWait(AWK));
    await expectSameRun(async () => {
      const harness = await open(quorum);
      harness.send({ type: 'replay', recording });
      await vi.waitUntil(() => harness.all('record')[0], { timeout: 60_000 });
      return harness;
    });
  });

  it('when opening a link to a step', () => {
    const steps = quorum.words.steps.map((step) => ({
      ...step,
      solution: ['sleep 1', AWK, ...step.solution],
    }));
    const lesson = { ...quorum, words: { ...quorum.words, steps } };
    return expectSameRun(() => open(lesson, { step: steps[1]!.id }));
  });
});

it('boots a Kubernetes lab and answers kubectl get without loading any module', async () => {
  loadedModules.clear();
  const harness = await open(findLesson('wish')!, { speed: 1 });
  enter(harness, 'kubectl get nodes');
  harness.pass(500);
  expect(harness.output()).toContain('control-plane');
  expect([...loadedModules.keys()]).toEqual([]);
});
