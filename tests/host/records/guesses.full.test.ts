// A format 1 record may contain generated values, such as pod names, that a migration can't account
// for, so the replay has to guess. A different seed simulates the build that saved the record.
import { beforeAll, expect, it } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import type { Replay } from '../../../labs/host/protocol/protocol.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { formatReplay, needsAttention } from '../../../src/lab/session/records/record-notes.ts';
import { run, wait } from './terminal.ts';

const open = (seed: string): Promise<Session> =>
  openSession({ lesson: findLesson('wish')!, seed: `${seed};sequential` });
const codesOf = ({ commands }: Session): number[] => commands.map(({ code }) => code);
const podsOf = (session: Session): string[] => run(session, 'kubectl get pods').match(/shop-\S+/g)!;

/** The recording as format 1 stored it, without decisions or references. */
function format1ReplayOf(session: Session): Replay {
  const { endUs, record } = session.recording(0);
  const inputs = record.map((input) => ({ ...input, decisions: [], references: [] }));
  return { endUs, record: inputs, isOfOtherBuild: true };
}

let original: Session;

beforeAll(async () => {
  original = await open('old');
  run(original, 'kubectl create deploy shop --image=nginx --replicas=2; sleep 8');
  const [first = '', second] = podsOf(original);
  run(original, `kubectl delete pod ${first.slice(0, -1)}${first.endsWith('b') ? 'c' : 'b'}`);
  run(original, `kubectl delete pod/${first}`);
  run(original, `kubectl get pod ${first}`);
  run(original, 'kubectl create svc nodeport unused --tcp=80');
  run(original, 'kubectl expose deploy shop --port=80 --type=NodePort; sleep 5');
  const [, ip, port] = /(10\.\S+).*:(\d+)/.exec(run(original, 'kubectl get svc shop'))!;
  run(original, 'kubectl create svc clusterip own --tcp=80 --clusterip=10.99.1.1');
  run(original, 'kubectl get svc own | grep 10.99.1.1');
  run(original, `curl -sf worker-1:${port}`);
  original.input({ type: 'type', terminal: 'workstation', text: 'ssh cp-1\r' });
  wait(original, 2);
  for (const text of `curl -sfm2 1x\x7f${ip!.slice(1)}\rkubectl get pod ${second}\rexit\r`) {
    original.input({ type: 'type', terminal: 'workstation', text });
    wait(original, text === '\r' ? 3 : 0.02);
  }
});

it('rewrites generated values, even if typed key by key, but not other text', async () => {
  const session = await open('new');
  const report = await playRecord(session, format1ReplayOf(original));
  expect(codesOf(original).filter((code) => code !== 0)).toEqual([1, 1]);
  expect(codesOf(session)).toEqual(codesOf(original));
  expect(report.replacements).toHaveLength(4);
  expect(needsAttention(formatReplay(report))).toBe(true);
  expect(formatReplay(report)).toMatch(/use `shop-\S+` instead of `shop-\S+` \(4 values/);
  expect(formatReplay(report)).toMatch(/had to guess what you meant by (`\S+`, ){3}`\S+`\.$/);
});

it('rewrites nothing if generated values still match, even for a replaced pod', async () => {
  const [replaced] = podsOf(original).filter(
    (pod) => !JSON.stringify(original.record).includes(pod),
  );
  run(original, 'kubectl delete pods -l app=shop');
  expect(run(original, `kubectl delete pod ${replaced}`)).toContain('NotFound');
  const report = await playRecord(await open('old'), format1ReplayOf(original));
  expect(report).toEqual({ replacements: [] });
});
