import { expect, test } from 'vitest';
import { runPreloaded, SECOND } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playSetup } from '../../labs/host/player/hidden.ts';
import { actionTask, playTask } from '../../labs/host/player/play-task.ts';
import { playRecord } from '../../labs/host/replay.ts';
import type { Session } from '../../labs/host/session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { asLine, type Action } from '../../labs/topology/action.ts';
import { checkActions } from '../../labs/topology/check-action.ts';

const lesson = findLesson('playground/etcd-3')!;
const TEXT = "it's $HOME\nEOF\n";
const EVERY_KIND: readonly Action[] = [
  { path: '/srv/a.txt', text: TEXT },
  'cp /srv/a.txt /srv/b.txt',
  { machine: 'etcd-2', path: '/srv/c.txt', text: TEXT },
  { machine: 'etcd-2', command: "cp /srv/c.txt '/srv/d e.txt'" },
  'sleep 3',
  { kind: 'power-off', machine: 'etcd-3' },
];

function expectEveryEffect({ cluster }: Session): void {
  expect(cluster.machine('workstation').files.read('/srv/b.txt')).toBe(TEXT);
  expect(cluster.machine('etcd-2').files.read('/srv/d e.txt')).toBe(TEXT);
  expect(cluster.machine('etcd-3').isOn).toBe(false);
}

test('the player’s actions are recorded, so a replay has their effects', async () => {
  const session = await openSession({ lesson });
  runPreloaded(playTask(session, EVERY_KIND));
  expectEveryEffect(session);

  const again = await openSession({ lesson, seed: session.seed });
  playRecord(again, session.recording(0));
  expectEveryEffect(again);
});

test('a setup plays the same actions, and records none', async () => {
  const session = await openSession({ lesson });
  runPreloaded(playSetup(session.cluster, EVERY_KIND));
  expectEveryEffect(session);
  expect(session.record).toEqual([]);
});

test('an action that is spelled as a line has the same effect', async () => {
  const session = await openSession({ lesson });
  const lines = EVERY_KIND.map((action) => asLine(action));
  runPreloaded(playTask(session, lines));
  expectEveryEffect(session);
});

test('a hidden wait takes exactly its time, and isn’t typed', async () => {
  const session = await openSession({ lesson });
  const startUs = session.nowUs;
  runPreloaded(playTask(session, ['sleep 2', 'true; sleep 1'], { hidesWaits: true }));
  expect(session.commands.map(({ line }) => line)).toEqual(['true']);
  expect((session.nowUs - startUs) / SECOND).toBeCloseTo(3, 0);
});

test('it reports an exit code, a timeout and a host that is off', async () => {
  const session = await openSession({ lesson });
  const play = (action: Action): unknown =>
    runPreloaded(actionTask(session, action, { timeoutUs: 30 * SECOND }));
  expect(play('(exit 3)')).toBe(3);
  expect(play('sleep 100')).toBe('timeout');
  play({ kind: 'power-off', machine: 'etcd-1' });
  expect(play({ machine: 'etcd-1', command: 'true' })).toBe('off');
  expect(play('true')).toBe(0);
});

test('it ends what the reader left running, and waits for a host to reboot', async () => {
  const session = await openSession({ lesson });
  session.input({ type: 'type', terminal: 'workstation', text: 'ssh etcd-1\r' });
  session.runTo(session.nowUs + SECOND);
  runPreloaded(
    playTask(session, ['touch /srv/here', { kind: 'reboot', machine: 'etcd-2' }, 'sleep 2']),
  );
  expect(session.cluster.machine('workstation').files.isFile('/srv/here')).toBe(true);

  expect(session.cluster.machine('etcd-2').isOn).toBe(false);
  expect(runPreloaded(actionTask(session, { machine: 'etcd-2', command: 'true' }))).toBe(0);
});

test.each([
  [5, "To wait, use 'sleep 5'"],
  [' ', 'a shell line is empty'],
  [{ kind: 'poweroff', machine: 'cp-1' }, "there's no fault 'poweroff'"],
  [{ kind: 'stop', machine: 'cp-1' }, 'needs `unit`'],
  [{ kind: 'cut', from: 'cp-1', to: 'cp-9' }, "there's no host 'cp-9'. The hosts are cp-1"],
  [{ path: 'a.yaml', text: '' }, 'must be absolute'],
  [{ host: 'cp-1', line: 'ls' }, "isn't an action"],
  [{ host: 'cp-1', command: 'ls' }, "can't have `host`. It takes command, machine"],
  [{ path: '/a', content: '' }, "can't have `content`"],
  [{ kind: 'kill', machine: 'cp-1', unit: 'etcd', signal: 'KILL' }, 'one of: SIGKILL'],
  [null, "isn't an action"],
])('%j is refused with its reason', (action, reason) => {
  expect(checkActions(['ls', action as Action], ['cp-1'])).toContain(reason);
});
