import { expect, it } from 'vitest';
import { Kernel, SECOND } from '../../labs/cluster/kernel/index.ts';
import { HistoryLog, ITEMS_MAX } from '../../labs/observers/history/index.ts';
import { SceneStore } from '../../labs/observers/history/scene-store.ts';
import type { Scene } from '../../labs/observers/scene-shape.ts';

function sceneOf(atUs: number, ...names: string[]): Scene {
  const host = { address: '', role: 'worker', isOn: true } as const;
  return {
    atUs,
    links: [],
    machines: names.map((name) => ({ ...host, name, units: [], pods: [] })),
  };
}

it('shares an unchanged item between scenes, even if it has moved', () => {
  const store = new SceneStore(sceneOf(0, 'b'));
  store.add(sceneOf(5, 'a', 'b'));
  expect([store.at(4), store.at(5)]).toEqual([sceneOf(4, 'b'), sceneOf(5, 'a', 'b')]);
  expect(store.at(5).machines[1]).toBe(store.at(0).machines[0]);
});

it('drops the oldest scenes when it’s full, and spends nothing on a repeated one', () => {
  const store = new SceneStore(sceneOf(0, 'a'), 5_000);
  for (let at = 1; at < 100; at++) store.add(sceneOf(at, 'a'));
  expect(store.startUs).toBe(0);
  for (let at = 100; at < 200; at++) store.add(sceneOf(at, String(at)));
  expect(store.startUs).toBeGreaterThan(180);
  expect(store.at(195)).toEqual(sceneOf(195, '195'));
});

it('follows a failure with no kernel step, and drops the oldest entries', () => {
  const kernel = new Kernel('history');
  const readHealth = () => ({ api: { level: 'down', subject: String(kernel.nowUs) } }) as const;
  const etcd = { members: 0, available: 0, needed: 1, hasQuorum: false };
  const read = (): Scene => ({ ...sceneOf(kernel.nowUs), etcd, health: readHealth() });
  const log = new HistoryLog(kernel, Object.assign(read, { readHealth }));
  kernel.run(2 * (ITEMS_MAX + 10) * SECOND);
  expect(log.entries).toHaveLength(ITEMS_MAX);
  expect(log.startUs).toBe(log.entries[0]!.atUs);
  expect(kernel.steps).toBe(0);
});

it.each([1, 2, 1_000])('observes a time after its last event, in slices of %i steps', (steps) => {
  const kernel = new Kernel('history');
  const seen: string[] = [];
  for (const atUs of [5, 5, 9]) kernel.after(atUs, () => seen.push(`event ${atUs}`));
  const observe = (): void => {
    seen.push(`look ${kernel.nowUs}`);
    kernel.observeAt(kernel.nowUs + 3, observe);
  };
  kernel.observeAt(5, observe);
  for (const untilUs of [5, 14]) while (!kernel.run(untilUs, steps));
  expect(seen).toEqual(['event 5', 'event 5', 'look 5', 'look 8', 'event 9', 'look 11']);
});

it('keeps a command’s result if a fault follows in the same microsecond', () => {
  const kernel = new Kernel('history');
  let state = 'start';
  const read = (): Scene => sceneOf(kernel.nowUs, state);
  const log = new HistoryLog(kernel, Object.assign(read, { readHealth: () => ({}) }));
  kernel.run(10);
  state = 'result';
  kernel.trace.add({ atUs: 10, kind: 'command', from: 'workstation', what: 'true' });
  log.prepareForFault();
  state = 'fault';
  log.noteFault();
  const states = [8, 9, 10].map((atUs) => log.sceneAt(atUs).machines[0]!.name);
  expect(states).toEqual(['start', 'result', 'fault']);
});
