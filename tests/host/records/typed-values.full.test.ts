// Simulates a reader who copies every kind of generated value into commands. The saved lab is then
// reopened on a simulator with different timing.
import { beforeAll, describe, expect, it } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import type { Recording, ReplayReport } from '../../../labs/host/protocol/protocol.ts';
import { parseSeed } from '../../../labs/host/protocol/seed.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { formatReplay, needsAttention } from '../../../src/lab/session/records/record-notes.ts';
import { onDisturbedEngine } from './disturbed-engine.ts';
import { run, wait } from './terminal.ts';

type Saved = Omit<Recording, 'skipUs'>;

const lesson = findLesson('playground/stacked-3-2')!;
const PKI = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;

/** Commands to run after the lab reopens. Each prints facts that a reader could have relied on. */
const QUESTIONS = {
  'pod placement and IPs':
    'kubectl get pods -A -o custom-columns=:.metadata.name,:.spec.nodeName,:.status.podIP',
  'pod CIDRs': 'kubectl get nodes -o custom-columns=:.metadata.name,:.spec.podCIDR',
  'lease holders':
    'kubectl get lease -n kube-system kube-scheduler kube-controller-manager | grep -o "cp-."',
  'the etcd leader': `ssh cp-1 ${ETCDCTL} endpoint status --cluster | cut -d, -f1,9 | sort`,
  'bootstrap tokens': 'ssh cp-1 kubeadm token list | cut -c1-23',
  'a stopped process': 'ssh worker-2 ps -eo stat,comm | grep ^T',
  'a saved manifest': 'kubectl get configmap edited -o jsonpath={.data}; echo',
};

/** The generated values that the reader typed, by kind. */
const typed = new Map<string, string>();

function copy(kind: string, pattern: RegExp, output: string): string {
  const value = pattern.exec(output)![1]!;
  typed.set(kind, value);
  return value;
}

function typeKeyByKey(session: Session, keys: string): void {
  for (const text of keys) {
    session.input({ type: 'type', terminal: 'workstation', text });
    wait(session, text === '\r' ? 2 : 0.05);
  }
}

function useKubernetes(session: Session): void {
  const $ = (line: string): string => run(session, line);
  $(
    'kubectl create deployment shop --image=nginx --replicas=9; kubectl rollout status deploy shop',
  );
  $('kubectl scale deployment shop --replicas=4; sleep 5');
  $('ssh cp-1 kubeadm token create');
  $('kubectl create configmap edited --from-literal=a=old');
  $('kubectl get configmap edited -o yaml > edited.yaml');
  const path = '/root/edited.yaml';
  const text = session.cluster.machine('workstation').files.read(path)!;
  copy('a resourceVersion in a saved file', /resourceVersion: "(\d+)"/, text);
  session.input({
    type: 'write-file',
    machine: 'workstation',
    path,
    text: text.replace('old', 'new'),
  });
  $('kubectl replace -f edited.yaml');
  const uid = copy(
    'an Event’s UID',
    /^(\S+)/,
    $('kubectl get events -o custom-columns=:.metadata.uid --no-headers'),
  );
  $(`kubectl get events -o yaml | grep ${uid}`);
}

function useEtcd(session: Session): void {
  const etcdctl = (line: string): string => run(session, `ssh cp-1 ${ETCDCTL} ${line}`);
  const lease = copy('an etcd lease ID', /lease (\S+)/, etcdctl('lease grant 900'));
  const revision = copy(
    'an etcd revision',
    /"revision":(\d+)/,
    etcdctl(`put mine one --lease=${lease} -w json`),
  );
  etcdctl('put mine two');
  etcdctl(`get mine --rev=${revision} | grep one`);
  const added = etcdctl('member add extra --learner --peer-urls=https://10.0.0.99:2380');
  etcdctl(`member remove ${copy('a new member’s ID', /Member +(\w+) added/, added)}`);
  // A leader that is stopped cleanly hands over to another member.
  const [, host] = /10\.0\.0\.2(\d)/.exec(etcdctl('endpoint status --cluster | grep "B, true"'))!;
  run(session, `ssh cp-${host} pkill -x etcd; sleep 30`);
}

function useHosts(session: Session): void {
  const $ = (line: string): string => run(session, line);
  $('touch backup-$(date +%Y%m%d-%H%M%S).db');
  $(`rm backup-${copy('a timestamp in a file name', /backup-([\d-]+)/, $('ls'))}.db`);
  const pid = copy(
    'a PID, typed key by key',
    /^\S+ +(\d+)/,
    $('ssh worker-2 ps aux | grep kube-proxy'),
  );
  typeKeyByKey(session, `ssh worker-2\rkill -STOP ${pid[0]}x\x7f${pid.slice(1)}\rexit\r`);
}

const codesOf = ({ commands }: Session): number[] => commands.map(({ code }) => code);
const answersOf = (session: Session): Record<string, string> =>
  Object.fromEntries(Object.entries(QUESTIONS).map(([what, line]) => [what, run(session, line)]));

async function reopen(saved: Saved, isOfOtherBuild: boolean) {
  const session = await openSession({ lesson, seed: saved.seed });
  const report = await playRecord(session, { ...saved, isOfOtherBuild });
  return { session, report, recording: session.recording(0), codes: codesOf(session) };
}

let original: { recording: Saved; codes: number[]; answers: Record<string, string> };

beforeAll(async () => {
  const session = await openSession({ lesson });
  for (const use of [useKubernetes, useEtcd, useHosts]) use(session);
  original = {
    recording: session.recording(0),
    codes: codesOf(session),
    answers: answersOf(session),
  };
});

it('with unchanged timing, a replay gives the same trace and the same record', async () => {
  expect(new Set(original.codes)).toEqual(new Set([0]));
  const { recording, report } = await reopen(original.recording, true);
  expect(report).toEqual({ replacements: [] });
  expect(recording).toEqual(original.recording);
});

describe('a replay with changed timing', () => {
  let report: ReplayReport;
  let codes: number[];
  let answers: Record<string, string>;
  let hashes: string[];

  beforeAll(() =>
    onDisturbedEngine('a', async () => {
      const replayed = await reopen(original.recording, true);
      ({ codes, report } = replayed);
      answers = answersOf(replayed.session);
      const again = await reopen(replayed.recording, false);
      hashes = [replayed, again].map(({ recording }) => recording.traceHash);
    }),
  );

  it('gives every command the same exit status as before', () => {
    expect(codes).toEqual(original.codes);
    expect(report.divergence).toBeUndefined();
  });

  it.each(Object.keys(QUESTIONS))('reproduces %s', (what) => {
    expect(original.answers[what]).not.toBe('');
    expect(answers[what]).toBe(original.answers[what]);
  });

  it('substitutes typed values that it can’t regenerate, and reports them', () => {
    const replaced = report.replacements.map(([value]) => value);
    expect([...typed].filter(([, value]) => !replaced.includes(value))).toEqual([]);
    expect(needsAttention(formatReplay(report))).toBe(false);
    expect(formatReplay(report)).toMatch(
      /now use `\S+` instead of `\S+` \(\d+ values changed in all\)\.$/,
    );
  });

  it('saves a new record that replays exactly', () => {
    expect(hashes[0]).not.toBe(original.recording.traceHash);
    expect(hashes[1]).toBe(hashes[0]);
  });

  it('gives different results if the record’s saved decisions are removed', async () => {
    const { base } = parseSeed(original.recording.seed);
    const record = original.recording.record.map((input) => ({ ...input, decisions: [] }));
    const bare = await onDisturbedEngine('a', async () =>
      answersOf((await reopen({ ...original.recording, record, seed: base }, true)).session),
    );
    // Compare only answers that can't match by chance, as an election's winner could.
    for (const what of ['pod placement and IPs', 'bootstrap tokens']) {
      expect(bare[what], what).not.toBe(original.answers[what]);
    }
  });
});
