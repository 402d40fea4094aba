/* A request's reason is noted where it fails, and stays what it was when the cluster moves on. */
import { expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import type { SentRequest } from '../../labs/observers/outcomes/outcome-shape.ts';
import type { ChangeLog } from '../../labs/observers/why/recording/change-log.ts';
import { LabDriver } from '../transcripts/lab-driver.ts';

const NODE_PORT = 'cp-1:30080';
const POD = `$(kubectl get pod -l app=shop -o jsonpath='{.items[0].status.podIP}')`;

function openShop(options: string): LabDriver {
  const lab = new LabDriver();
  lab.run('! open playground/stacked-1-2');
  lab.run('$ kubectl cordon worker-1');
  lab.run(`$ kubectl create deployment shop --image=nginx ${options}`);
  lab.run('$ kubectl create service nodeport shop --tcp=80 --node-port=30080; sleep 10');
  return lab;
}

/** Runs a line, and returns the requests that it sent, with what it printed. */
function send(lab: LabDriver, line: string): { requests: SentRequest[]; output: string[] } {
  const output = lab.run(`$ ${line}`);
  const { clients } = lab.cluster.kernel.changes as ChangeLog;
  return { requests: [...clients.values()].flatMap(({ requests }) => requests), output };
}

function labelOf({ failure }: SentRequest): string {
  if (!failure) return 'answered';
  return 'stop' in failure ? `${failure.reason} by ${failure.stop?.by}` : failure.reason;
}

test('each way to fail has its own reason', () => {
  const lab = openShop('');
  const ends = (line: string): string => labelOf(send(lab, line).requests.at(-1)!);
  const afterLoss = (command: string): string =>
    ends(`sleep 5; ip=${POD}; ${command}; sleep 3; ssh cp-1 curl -sm 1 $ip`);

  expect(ends(`curl -s ${NODE_PORT}/missing`)).toBe('answered');
  expect(ends(`ssh cp-1 curl -s ${POD}:81`)).toBe('wrong-port');
  expect(ends(`curl -s https://${NODE_PORT}`)).toBe('wrong-protocol');
  expect(ends('curl -s cp-1:30099')).toBe('closed-port');
  expect(ends('curl -sm 1 10.9.9.9')).toBe('no-route');
  expect(afterLoss('kubectl rollout restart deployment/shop')).toBe('stopped by rollout');
  expect(afterLoss('kubectl delete pod -l app=shop')).toBe('stopped by delete');
  expect(afterLoss('kubectl drain worker-2 --force --ignore-daemonsets')).toBe(
    'stopped by eviction',
  );
  expect(ends(`curl -s ${NODE_PORT}`)).toBe('no-endpoint');
  lab.run('$ kubectl uncordon worker-2');
  expect(afterLoss('kubectl scale deployment shop --replicas=0')).toBe('stopped by scale-down');
  lab.run('$ kubectl scale deployment shop --replicas=1; sleep 5');
  expect(ends(`ssh worker-2 pkill -9 nginx; curl -s ${NODE_PORT}`)).toBe('stopped by exit');

  lab.run('! wait 15s');
  lab.run('! freeze worker-2 nginx');
  expect(ends(`curl -sm 1 ${NODE_PORT}`)).toBe('no-response');
  const kill = '(sleep 1; kubectl delete pod -l app=shop --grace-period=1) > /dev/null &';
  expect(ends(`${kill} curl -sm 9 ${NODE_PORT}; wait`)).toBe('cut-off by delete');

  lab.run('! wait 5s');
  lab.run('! cut cp-1 worker-2');
  expect(ends(`curl -sm 1 ${NODE_PORT}`)).toBe('dropped');
  lab.run('! mend cp-1 worker-2');
  lab.run('! power-off worker-2');
  const [request] = send(lab, `curl -sm 1 ${NODE_PORT}`).requests;
  lab.run('! power-on worker-2');
  lab.run('! wait 5s');
  expect(request).toMatchObject({
    service: { name: 'shop', node: 'cp-1', port: 80 },
    failure: { reason: 'dead-node', host: 'worker-2', pod: { object: { kind: 'Pod' } } },
  });
});

test('the reasons of a rollout’s failed requests add up to what curl reports', () => {
  const lab = openShop(`--replicas=2 -- sh -c 'sleep 3; exec nginx -g "daemon off;"'`);
  const { requests, output } = send(
    lab,
    'kubectl rollout restart deployment/shop > /dev/null; ' +
      `for i in $(seq 24); do curl -sSm 0.2 -o /dev/null ${NODE_PORT}; sleep 0.25; done`,
  );
  const counts = Map.groupBy(requests, labelOf);
  const errors = output.filter((line) => line.startsWith('curl:'));
  expect(requests).toHaveLength(24);
  expect(counts.get('answered')).toHaveLength(24 - errors.length);
  expect(counts.get('not-listening')!.length).toBeGreaterThan(3);
  expect(['answered', 'not-listening', 'stopped by rollout']).toEqual(
    expect.arrayContaining([...counts.keys()]),
  );
});

test('a failure early in a long loop is the one that Why? explains', () => {
  const lab = openShop('');
  lab.run(`$ curl -s cp-1:30099; for i in $(seq 30); do curl -s -o /dev/null ${NODE_PORT}; done`);
  expect(lab.why({ subject: 'command' }).summary).toMatch(/nothing listens on port 30099/);
});

test('every moment of a drain’s outage is traced to the eviction of the only replica', () => {
  const lab = openShop('');
  lab.run('$ kubectl uncordon worker-1');
  const startUs = lab.session.nowUs;
  lab.run('$ kubectl drain worker-2 --force --ignore-daemonsets; sleep 5');
  const answers = [0.2, 0.5, 1, 1.5].map((seconds) =>
    lab.why({ subject: 'service/shop', atUs: startUs + seconds * SECOND }),
  );
  const failures = answers.filter(({ outcome }) => outcome !== 'working');
  expect(failures.length).toBeGreaterThan(1);
  for (const { links, summary } of failures) {
    expect(summary).toMatch(/only replica of the Deployment shop was evicted/);
    const causes = links.flatMap((link) => link.causes ?? []).map(({ text }) => text);
    expect(causes).toEqual([expect.stringMatching(/you drained worker-2/)]);
  }
});
