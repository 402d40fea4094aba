// These tests share one Kubernetes cluster, whose setup also covers `placeholders on`.
import { beforeAll, expect, test } from 'vitest';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { TrafficDecoder } from '../../labs/observers/requests/index.ts';
import { TrafficRecorder } from '../../labs/observers/requests/recorder.ts';
import { observeCluster } from '../../labs/observers/state/index.ts';
import { Tracer } from '../../labs/observers/trace/index.ts';
import { fence, frontmatter, read } from './lab-files.ts';

const SECOND = 1_000_000;
const file = read(
  frontmatter(
    'cluster: { controlPlanes: 1, workers: 2, zones: { east: [worker-1], west: [worker-2] } }',
    'setup:',
    '  - placeholders on',
    '  - kubectl run shop --image=registry.example/shop:1 --port=80 --expose',
    '  - kubectl wait --for=condition=Ready pod/shop',
    '  - kubectl create configmap checked',
  ),
  fence(
    'sh check',
    'kubectl get configmap checked',
    'ssh cp-1 kubectl annotate --overwrite configmap checked at=$(date +%s)',
    'ssh cp-1 curl -s $(kubectl get service shop -o jsonpath={.spec.clusterIP})',
    'echo end; false',
  ),
);
let session: Session;

beforeAll(async () => {
  session = await openSession({ lesson: compileLab(file) });
}, 120_000);

function run(line: string, seconds: number): number | undefined {
  session.input({ type: 'type', terminal: 'workstation', text: `${line}\r` });
  session.runTo(session.nowUs + seconds * SECOND);
  return session.commands.findLast((command) => command.line === line)?.code;
}

test('a check’s requests are left out of everything that shows the reader’s', () => {
  const { cluster } = session;
  const decoder = new TrafficDecoder(cluster.kernel);
  new TrafficRecorder(cluster.kernel).playTo(decoder);
  const readState = observeCluster(cluster);
  const tracer = new Tracer(cluster, readState);
  tracer.noteCommand(session.record.length + 1);
  expect(run('ssh cp-1 kubectl create deployment typed --image=nginx', 1)).toBe(0);
  session.takeTraffic();
  const senders = new Set<string>();
  for (let count = 0; count < 120; count++) {
    session.runTo(session.nowUs + SECOND / 10);
    for (const { from, to } of session.takeTraffic()) senders.add(from).add(to);
  }

  expect(session.markdown!.checks.failure?.output).toMatch(/annotated\n[^]*end\n$/);
  const paths = decoder.log.take().map(({ path }) => path);
  expect(paths).toContain('/registry/deployments/default/typed');
  expect(paths.filter((path) => path.includes('checked'))).toEqual([]);
  expect(senders).toContain('worker-1');
  expect(senders).not.toContain('workstation');
  const { apiRequest, requests } = readState();
  expect(JSON.stringify(apiRequest)).toContain('deployments');
  expect(requests).toEqual([]);
  const trace = JSON.stringify(tracer.read().hops);
  expect(trace).toContain('typed');
  expect(trace).not.toContain('checked');
});

test('`lab zone-on` boots a zone, and `lab reboot` boots a host again', () => {
  const hosts = ['worker-1', 'worker-2'].map((name) => session.cluster.machine(name));
  const boots = hosts.map(({ bootCount }) => bootCount + 1);
  run('lab zone-off east', 1);
  expect(hosts.map(({ isOn }) => isOn)).toEqual([false, true]);
  run('lab zone-on east; lab reboot worker-2', 60);
  expect(hosts.map(({ bootCount }) => bootCount)).toEqual(boots);
  expect(run('ssh worker-1 true && ssh worker-2 true', 2)).toBe(0);
});
