/* Tests the narration of changes in a running cluster. The tests share one and run in order. */
import { beforeAll, expect, test } from 'vitest';
import { openObservedLab, type ObservedLab } from '../inspector/observed-lab.ts';
import { say } from './say.ts';

let lab: ObservedLab;

/** Runs a command and returns what is narrated in the seconds after it. */
function after(command: string, seconds = 10): string[] {
  lab.run(command);
  return lab.wait(seconds);
}

beforeAll(async () => {
  lab = await openObservedLab('playground/stacked-1-2');
});

test('a failure that the kubelet keeps retrying is narrated once', () => {
  const init = { initContainers: [{ name: 'setup', image: 'busybox', command: ['false'] }] };
  // Start these separately, because crash loops that begin together are narrated in one line.
  const lines = [
    'kubectl run typo --image=ngnix; kubectl run quits --image=busybox',
    'kubectl create deployment fails --image=busybox -- false; ' +
      'kubectl expose deployment fails --port=80',
    `kubectl run init --image=nginx --overrides='{"spec":${JSON.stringify(init)}}'`,
  ].flatMap((line) => after(line, 30));
  const later = lab.wait(570);
  expect(lines.filter((line) => /crash loop|pull|went into|completed/.test(line)).sort()).toEqual([
    expect.stringMatching(/^Pod fails-\S+ is in a crash loop: a container keeps exiting\.$/),
    'Pod init is in a crash loop: an init container keeps exiting.',
    'Pod quits is in a crash loop: a container keeps exiting.',
    expect.stringContaining('Pod typo can’t pull its image'),
  ]);
  expect(later).toEqual([]);
  expect(say(lab.scene())).toContain('in a crash loop');
  lab.run('kubectl delete deployment,service fails');
  after('kubectl delete pods --all');
});

test('a crash loop is narrated as over once the pod stays ready', () => {
  const spec = {
    volumes: [{ name: 'runs', emptyDir: {} }],
    containers: [
      {
        name: 'app',
        image: 'busybox',
        command: [
          'sh',
          '-c',
          'test -f /runs/2 && sleep 9999; test -f /runs/1 && touch /runs/2; touch /runs/1; false',
        ],
        volumeMounts: [{ name: 'runs', mountPath: '/runs' }],
      },
    ],
  };
  const lines = after(
    `kubectl run flaky --image=busybox --overrides='${JSON.stringify({ spec })}'`,
    100,
  );
  expect(lines.slice(-2)).toEqual([
    'Pod flaky is in a crash loop: a container keeps exiting.',
    'Pod flaky stopped crashing.',
  ]);
});

test('a Job’s completion or failure is narrated', () => {
  expect(after('kubectl create job good --image=busybox -- true')).toContain(
    'Job good completed: 1 pod succeeded.',
  );
  lab.run('kubectl create job bad --image=busybox -- false');
  expect(after(`kubectl patch job bad -p '{"spec":{"backoffLimit":0}}'`, 30)).toContain(
    'Job bad failed: BackoffLimitExceeded.',
  );
});

test('objects outside the default namespace are narrated with their namespace', () => {
  lab.run('kubectl create namespace team');
  lab.run('kubectl -n team create deployment web --image=nginx');
  const text = after('kubectl -n team expose deployment web --port=80').join('\n');
  for (const start of ['Deployment team/web was', 'Pod team/web-', 'Service team/web was'])
    expect(text).toContain(start);
  expect(text).not.toMatch(/ web\b/);
  after('kubectl -n team scale deployment web --replicas=3');
  expect(after('kubectl -n team delete pods --all --wait=false')).toContain(
    '3 pods in team were deleted.',
  );
});

test('stale proxy rules are narrated only while kube-proxy can’t update them', () => {
  lab.run('kubectl create deployment shop --image=nginx');
  expect(after('kubectl expose deployment shop --port=80').join()).not.toContain('rules');
  lab.run('ssh worker-1 pkill -STOP kube-proxy');
  lab.run('kubectl expose deployment shop --port=80 --name=late');
  const rules = (lines: string[]) => lines.filter((line) => line.includes('rules')).sort();
  expect(rules(after('kubectl scale deployment shop --replicas=2'))).toEqual([
    'The rules for Service late on worker-1 are missing: kube-proxy is frozen.',
    'The rules for Service shop on worker-1 are stale: kube-proxy is frozen.',
  ]);
  expect(say(lab.scene())).toMatch(/kube-proxy.*rules/);
  expect(after('ssh worker-1 pkill -CONT kube-proxy')).toContain(
    'The rules for Service shop on worker-1 are up to date again.',
  );
});

test('a rollout that exceeds its deadline is narrated', () => {
  lab.run(`kubectl patch deployment shop -p '{"spec":{"progressDeadlineSeconds":20}}'`);
  expect(after('kubectl set image deployment/shop nginx=ngnix', 40)).toContain(
    'Deployment shop has a stuck rollout: ProgressDeadlineExceeded.',
  );
});

test('a node’s deletion and re-registration are narrated', () => {
  expect(after('kubectl delete node worker-1')[0]).toBe('Node worker-1 was deleted from the API.');
  expect(after('ssh worker-1 systemctl restart kubelet')).toContain(
    'Node worker-1 registered with the API server.',
  );
});

test('the narration says why a component can’t start', () => {
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const lines = after(`ssh cp-1 sed -i s/kube-scheduler:v/typo:v/ ${manifest}`, 90);
  expect(lines.filter((line) => line.includes('can’t start'))).toEqual([
    'kube-scheduler on cp-1 can’t start: no image.',
  ]);
});

test('the narration reports when two load balancers hold the virtual IP', async () => {
  lab = await openObservedLab('playground/stacked-3-2-vip');
  const both = 'lb-1 and lb-2 both hold the virtual IP.';
  const vip = (lines: string[]) => lines.filter((line) => line.includes('virtual IP'));
  lab.session.input({ type: 'fault', fault: { kind: 'cut', from: 'lb-1', to: 'lb-2' } });
  expect(vip(lab.wait(10))).toEqual([both]);
  lab.session.input({ type: 'fault', fault: { kind: 'mend', from: 'lb-1', to: 'lb-2' } });
  expect(vip(lab.wait(10))).toEqual(['Only lb-1 holds the virtual IP now.']);
  expect(vip(after('ssh lb-1 systemctl kill -s SIGSTOP keepalived'))).toEqual([both]);
  after('ssh lb-1 systemctl kill -s SIGCONT keepalived');
  expect(vip(after('ssh lb-1 systemctl stop keepalived')).at(-1)).toBe('lb-2 took the virtual IP.');
  expect(lab.labels).toContain('virtual IP moved');
  expect(say(lab.scene())).toBe('keepalived on lb-1 is stopped. lb-2 holds the virtual IP.');
});
