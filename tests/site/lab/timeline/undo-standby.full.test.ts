/* The standby for Undo, on real labs without a browser. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Random } from '../../../../labs/cluster/kernel/index.ts';
import { asLine } from '../../../../labs/topology/action.ts';
import type { Fault } from '../../../../labs/host/protocol/protocol.ts';
import { words as quorum } from '../../../../labs/lessons/quorum/steps.ts';
import { words as stacked } from '../../../../labs/lessons/stacked/steps.ts';
import { fileClientOf } from '../../../../src/lab/files/file-client.ts';
import { startOver } from '../../../../src/lab/timeline/start-over.ts';
import { sampled } from '../../../sampling.ts';
import { Reader, until } from './standby-reader.ts';
import { Storage } from './storage.ts';

const page = Object.assign(new EventTarget(), {
  hidden: false,
  querySelector: () => null,
  querySelectorAll: () => [],
});
let reader: Reader;

beforeEach(() => {
  vi.stubGlobal('localStorage', new Storage());
  vi.stubGlobal('navigator', { hardwareConcurrency: 2, deviceMemory: 4 });
  vi.stubGlobal('document', page);
});
afterEach(() => {
  reader.session.close();
  vi.unstubAllGlobals();
});

function setHidden(isHidden: boolean): void {
  page.hidden = isHidden;
  page.dispatchEvent(new Event('visibilitychange'));
}

async function open(words = quorum): Promise<void> {
  reader = new Reader(words);
  await reader.pause();
}

/** Undoes the latest action, and returns whether the standby took over. */
async function undoAndCompare(during?: () => void): Promise<boolean> {
  const expected = await reader.replayUndo();
  const { standby } = reader;
  const undone = reader.rewinder.undo();
  during?.();
  await undone;
  await until(() => reader.session.isLive.peek());
  expect(await reader.outcome()).toEqual(expected);
  return standby !== undefined && reader.open[0] === standby;
}

/** A reader's action, or time passing, which leaves elections and commands half done. */
async function act(random: Random): Promise<void> {
  const { session } = reader;
  const hosts = session.terminals.value.filter((name) => /^(?:etcd|cp)-/.test(name));
  const machine = random.pick(hosts);
  const solutions = session.words.steps.flatMap(({ solution }) =>
    solution.map((one) => asLine(one)),
  );
  const faults: Fault[] = [
    { kind: 'power-off', machine },
    { kind: 'power-on', machine },
    { kind: 'reboot', machine },
    { kind: 'kill', signal: 'SIGKILL', machine, unit: 'etcd' },
  ];
  const text = `colour: ${random.int(0, 100)}\n`;
  const line = random.pick([...solutions.slice(0, 4), ...faults, 'cat /srv/a.yaml', 'sleep 9']);
  if (random.chance(0.2)) {
    const path = `/srv/${random.pick(['a', 'b', 'c'])}.yaml`;
    await fileClientOf(session)({ type: 'save-file', machine: 'workstation', path, text });
  } else if (typeof line === 'string') await reader.run(line);
  else session.fault(line, '');
  if (random.chance(0.25)) session.resize('workstation', random.int(60, 100), 24);
  await reader.skip(random.pick([0.5, 1, 1.5, 8]));
  if (random.chance(0.4)) await until(() => reader.isCaughtUp);
}

const undos: Record<string, () => Promise<unknown>> = {
  async 'when the standby has caught up'() {
    expect(await undoAndCompare()).toBe(true);
    const last = reader.open[0]!.asked.findLast(({ type }) => type === 'extend-replay');
    expect(last).toMatchObject({ replay: { record: [], isOpenEnded: false } });
  },
  async 'while the standby is behind'() {
    await reader.run('echo behind');
    expect(await undoAndCompare()).toBe(true);
  },
  async 'twice, straight away'() {
    const { actions } = reader.rewinder;
    const count = actions.value.length;
    await reader.rewinder.undo();
    await undoAndCompare();
    expect(actions.value).toHaveLength(count - 2);
  },
  async 'after the standby crashed'() {
    reader.standby!.crash();
    await until(() => reader.standby === undefined);
    expect(await undoAndCompare()).toBe(false);
  },
  async 'as the standby crashes'() {
    const standby = reader.standby!;
    expect(await undoAndCompare(() => standby.crash())).toBe(false);
  },
  async 'after the reader’s own lab crashed'() {
    reader.open[0]!.crash();
    expect(reader.open).toEqual([]);
    reader.session.open();
    await reader.pause();
    await until(() => reader.isCaughtUp);
    expect(await undoAndCompare()).toBe(true);
  },
};

const cases = [
  ...sampled(200, { ci: 1, deep: 4 }).map((seed) => [quorum, seed] as const),
  ...sampled(40, { deep: 1 }).map((seed) => [stacked, seed] as const),
].map(([words, seed]) => ({ words, seed }));

it.each(cases)(
  'every Undo arrives where a replay does, in $words.id with seed $seed',
  async ({ words, seed }) => {
    const random = new Random(`undo ${seed}`);
    await open(words);
    const names = Object.keys(undos);
    // Each kind of Undo boots a few clusters, so a Kubernetes lab tries only two.
    const kinds =
      words === quorum
        ? [...names.splice(random.int(0, names.length)), ...names]
        : [names[0]!, random.pick(names)];
    for (const kind of kinds) {
      const wanted = reader.rewinder.actions.value.length + 4;
      while (reader.rewinder.actions.value.length < wanted) await act(random);
      await until(() => reader.isCaughtUp);
      await undos[kind]!();
    }
  },
  300_000,
);

it('runs only after the first action, and while there is room for it', async () => {
  await open();
  reader.session.resize('workstation', 80, 24);
  await reader.skip(5);
  expect(reader.rewinder.standby.value).toBeUndefined();
  await reader.run('echo first');
  await until(() => reader.isCaughtUp);

  const { isElsewhere } = reader.relay;
  for (const drop of [setHidden, (isOn: boolean) => (isElsewhere.value = isOn)]) {
    drop(true);
    expect([reader.standby, reader.isCaughtUp]).toEqual([undefined, false]);
    drop(false);
    await until(() => reader.isCaughtUp);
  }

  const { scene } = reader.session;
  const small = scene.value!;
  scene.value = { ...small, machines: Array.from({ length: 31 }, () => small.machines[0]!) };
  scene.value = small;
  expect(reader.standby).toBeUndefined();
  startOver(reader.session);
  await reader.pause();
  await reader.run('echo again');
  await until(() => reader.isCaughtUp);

  reader.session.close();
  expect(reader.open).toEqual([]);

  // Reopening replays actions, but the reader hasn't acted yet.
  await open();
  expect(reader.rewinder.actions.value).toHaveLength(1);
  await vi.dynamicImportSettled();
  expect(reader.rewinder.standby.value).toBeUndefined();
}, 60_000);

it('isn’t loaded on a device with little memory', async () => {
  vi.stubGlobal('navigator', { hardwareConcurrency: 8, deviceMemory: 2 });
  await open();
  await reader.run('echo first');
  await vi.dynamicImportSettled();
  expect(reader.rewinder.standby.value).toBeUndefined();
});

it('replays if the standby is silent, or has passed the destination', async () => {
  await open();
  for (const word of ['one', 'two', 'three', 'four']) await reader.run(`echo ${word}`);
  await until(() => reader.isCaughtUp);
  reader.standby!.isSilent = true;
  expect(await undoAndCompare()).toBe(false);

  await until(() => reader.isCaughtUp);
  const standby = reader.standby!;
  await reader.rewinder.goBefore(reader.rewinder.actions.value[1]!);
  expect(standby.isOpen).toBe(false);
  expect((await reader.outcome()).terminals['workstation']).not.toContain('two');
}, 60_000);

it('waits at an earlier point if the next rewind is expected to go there', async () => {
  await open();
  await reader.run('echo first');
  const { rewinder, session } = reader;
  const moment = session.recordStore!.record!;
  rewinder.expected.value = moment;
  for (const word of ['second', 'third']) await reader.run(`echo ${word}`);
  await until(() => reader.isCaughtUp);
  const [expected, standby] = [await reader.replayUndo(), reader.standby];
  await rewinder.take(moment, 'it');
  expect(reader.open).toEqual([standby]);
  expect(await reader.outcome()).toEqual(expected);
  expect(rewinder.actions.value).toHaveLength(1);
});

it('doesn’t count a setup’s commands as the reader’s', async () => {
  await open();
  await reader.run('echo first');
  await until(() => reader.isCaughtUp);
  const { session, workers } = reader;
  const step = quorum.steps.at(-2)!.id;
  const stateOf = () => session.steps.value.find(({ id }) => id === step)!.setup;
  session.solve(step, true);
  while (stateOf() !== 'done') await reader.skip(2);
  await reader.run('echo second');
  await until(() => reader.isCaughtUp);
  expect(workers).toHaveLength(2);
  expect(await undoAndCompare()).toBe(true);
}, 60_000);
