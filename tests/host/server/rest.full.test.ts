/* A lab's clock rests while nothing is pending. Skipping ahead then shows that nothing was. */
import { describe, expect, test } from 'vitest';
import { MINUTE, SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { ClockState } from '../../../labs/host/protocol/protocol.ts';
import { sampled } from '../../sampling.ts';
import { LabHarness } from '../lab-harness.ts';

const PLAYGROUND = 'playground/stacked-1-2';
const MINUTE_MS = 60_000;

class Lab extends LabHarness {
  get clock(): ClockState {
    return this.all('clock').at(-1)!.clock;
  }

  get events(): string[] {
    return this.all('history').flatMap(({ entries }) =>
      entries.flatMap(({ events }) => events.map(({ text }) => text)),
    );
  }

  type(line: string): void {
    this.send({ type: 'type', terminal: 'workstation', text: `${line}\r` });
    this.pass(3_000);
  }

  /** Returns how many simulated seconds pass until the clock rests or reaches its limit. */
  leaveAlone(): number {
    const fromUs = this.clock.nowUs;
    this.pass(11 * MINUTE_MS);
    return (this.clock.nowUs - fromUs) / SECOND;
  }

  /** Returns what happens in the next ten minutes. */
  skipAhead(): string[] {
    const known = this.events.length;
    this.send({ type: 'skip', byUs: 10 * MINUTE });
    this.pass(1_000);
    return this.events.slice(known);
  }
}

async function open(lesson = PLAYGROUND): Promise<Lab> {
  const lab = new Lab();
  await lab.open({ lesson });
  lab.pass(1_000);
  return lab;
}

const withSpec = (name: string, spec: object): string =>
  `kubectl run ${name} --image=nginx --override-type=strategic --overrides='${JSON.stringify({ spec })}'`;

const WEB = 'kubectl create deployment web --image=nginx --replicas=2';
const lateProbe = { httpGet: { path: '/missing', port: 80 }, initialDelaySeconds: 240 };

/** Each takes `seconds` to play out, in silence. Afterward, `check` prints `shows`. */
const waits = [
  {
    name: 'an eviction',
    lines: [WEB, 'sleep 10', 'ssh worker-1 systemctl stop kubelet'],
    seconds: 340,
    check: 'kubectl get pods',
    shows: 'Terminating',
  },
  {
    name: 'a background job',
    lines: ['kubectl wait --for=delete node/worker-1 --timeout=300s &'],
    seconds: 295,
    check: 'true',
    shows: 'timed out',
  },
  {
    name: 'a rollout’s deadline',
    lines: [
      WEB,
      `kubectl patch deployment web -p '{"spec":{"progressDeadlineSeconds":300,"template":{"spec":{"nodeSelector":{"a":"b"}}}}}'`,
    ],
    seconds: 295,
    check: 'kubectl rollout status deployment web',
    shows: 'exceeded its progress deadline',
  },
  {
    name: 'a container that sleeps',
    lines: ['kubectl run nap --image=busybox --restart=Never -- sh -c "sleep 300; echo up"'],
    seconds: 295,
    check: 'kubectl get pods',
    shows: 'Completed',
  },
  {
    name: 'a pod’s deadline',
    lines: [withSpec('brief', { activeDeadlineSeconds: 300 })],
    seconds: 295,
    check: 'kubectl get pod brief -o yaml',
    shows: 'DeadlineExceeded',
  },
  {
    name: 'a grace period',
    lines: [
      'kubectl run stubborn --image=busybox -- sleep 86400',
      'sleep 10',
      'kubectl delete pod stubborn --grace-period=300 --wait=false',
    ],
    seconds: 295,
    check: 'kubectl get pod stubborn',
    shows: 'not found',
  },
  {
    name: 'a finished Job’s TTL',
    lines: [
      'kubectl create job once --image=busybox -- true',
      `kubectl patch job once -p '{"spec":{"ttlSecondsAfterFinished":300}}'`,
    ],
    seconds: 295,
    check: 'kubectl get jobs',
    shows: 'No resources found',
  },
  {
    name: 'a lease in etcd',
    lines: [
      'ssh cp-1',
      'etcdctl put color blue --lease=$(etcdctl lease grant 300 | cut -d" " -f2)',
    ],
    seconds: 295,
    check: 'etcdctl get color --count-only -w fields',
    shows: '"Count" : 0',
  },
];

/** These never settle, so the clock runs up to its limit. */
const endless = [
  { name: 'a back-off', lines: ['kubectl run crash --image=busybox -- false'] },
  { name: 'a command', lines: ['kubectl get pods --watch'] },
  {
    name: 'a CronJob',
    lines: ['kubectl create cronjob tick --image=busybox --schedule="*/7 * * * *" -- true'],
  },
  {
    name: 'a late probe',
    lines: [withSpec('late', { containers: [{ name: 'late', livenessProbe: lateProbe }] })],
  },
];

test('an hour with the tab open adds only a little to replay, and waking adds nothing', async () => {
  const lab = await open();
  lab.type(WEB);
  expect(lab.leaveAlone()).toBeLessThan(150);
  expect(lab.clock).toMatchObject({ isResting: true, isAsleep: false, speed: 1 });
  const rested = lab.recording();
  lab.pass(60 * MINUTE_MS);
  expect(lab.recording()).toMatchObject({ endUs: rested.endUs, traceHash: rested.traceHash });

  // Looking at something isn't an input, and mustn't run into the limit on idle time.
  lab.send({ type: 'inspect', isOpen: true });
  lab.pass(10_000);
  expect(lab.clock).toMatchObject({ isAsleep: false });
  expect(lab.clock.isResting).toBeUndefined();
  expect((lab.clock.nowUs - rested.endUs) / SECOND).toBeCloseTo(10, -0.5);
  lab.send({ type: 'inspect', isOpen: false });
  expect(lab.leaveAlone()).toBeLessThan(30);

  lab.type('kubectl get deployment web');
  expect(lab.output()).toMatch(/web +2\/2/);
  expect(lab.leaveAlone(), 'after a command that only reads').toBeLessThan(45);
  expect(lab.skipAhead()).toEqual([]);

  const { endUs, record, seed, traceHash } = lab.recording();
  const reopened = new Lab();
  await reopened.open({ lesson: PLAYGROUND, seed, speed: 0, replay: { endUs, record } });
  expect(reopened.recording().traceHash).toBe(traceHash);
});

describe('the clock runs', () => {
  test.each(sampled(waits, { ci: 1, deep: 5 }))('through $name', async (wait) => {
    const lab = await open();
    lab.send({ type: 'fast-forward', isOn: true });
    for (const line of wait.lines) lab.type(line);
    const known = lab.output().length;
    expect(lab.leaveAlone()).toBeGreaterThan(wait.seconds);
    expect(lab.clock.isResting, 'and then it rests').toBe(true);
    lab.type(wait.check);
    expect(lab.output().slice(known)).toContain(wait.shows);
    expect(lab.skipAhead()).toEqual([]);
  });

  test.each(sampled(endless, { ci: 1, deep: 2 }))(
    'up to its limit during $name',
    async ({ lines }) => {
      const lab = await open();
      for (const line of lines) lab.type(line);
      expect(lab.leaveAlone()).toBeGreaterThan(590);
      expect(lab.clock.sleepCause).toBe('real-time');
    },
  );

  test('for an external client', async () => {
    const lab = await open();
    lab.send({ type: 'watch-entrances' });
    const fromUs = lab.clock.nowUs;
    lab.pass(4 * MINUTE_MS);
    expect(lab.clock.nowUs - fromUs).toBeGreaterThan(239 * SECOND);
  });
});
