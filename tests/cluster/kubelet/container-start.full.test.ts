import { beforeAll, expect, it } from 'vitest';
import { openPlayground } from './playground.ts';

let type: (line: string) => string;
const root = (pod: object, own: object) => [{ securityContext: own }, { securityContext: pod }];
const nonRoot = { runAsNonRoot: true };
const pods: Readonly<Record<string, object[]>> = {
  'root-image': root(nonRoot, {}),
  'root-user': root({ ...nonRoot, runAsUser: 1000 }, { runAsUser: 0 }),
  'other-user': root(nonRoot, { runAsUser: 1000 }),
  'root-allowed': root(nonRoot, { runAsNonRoot: false }),
  'bad-hook': [{ lifecycle: { postStart: { exec: { command: ['false'] } } } }],
  'http-hook': [
    {
      image: 'nginx',
      command: [],
      lifecycle: { preStop: { httpGet: { port: 80, path: '/none' } } },
    },
  ],
  'bad-port': [{ livenessProbe: { tcpSocket: { port: 'none' }, periodSeconds: 1 } }],
  'no-program': [{ command: ['nosuch'] }, { restartPolicy: 'Never' }],
  'not-restarted': [
    { livenessProbe: { exec: { command: ['false'] }, periodSeconds: 1 } },
    { restartPolicy: 'Never', terminationGracePeriodSeconds: 2 },
  ],
  'in-etc': [{ command: ['pwd'], workingDir: '/etc' }, { restartPolicy: 'Never' }],
  'too-big': [{ resources: { requests: { cpu: '100' } } }],
  'exec-passes': [{ readinessProbe: { exec: { command: ['true'] } } }],
  'exec-fails': [{ readinessProbe: { exec: { command: ['false'] } } }],
  'exec-hangs': [{ readinessProbe: { exec: { command: ['sleep', '2'] } } }],
  'tcp-closed': [{ readinessProbe: { tcpSocket: { port: 80 } } }],
  'tcp-named': [
    {
      image: 'nginx',
      command: [],
      ports: [{ name: 'web', containerPort: 80 }],
      readinessProbe: { tcpSocket: { port: 'web' } },
    },
  ],
  gated: [{}, { readinessGates: [{ conditionType: 'example.com/open' }] }],
  'no-volume': [{}, { volumes: [{ name: 'v', configMap: { name: 'nosuch' } }] }],
  'new-image': [{}, { restartPolicy: 'Never', terminationGracePeriodSeconds: 2 }],
  'not-pulled': [{ image: 'nope' }],
  links: [{ command: ['env'] }, { restartPolicy: 'Never' }],
  'no-links': [{ command: ['env'] }, { restartPolicy: 'Never', enableServiceLinks: false }],
  override: [
    { command: ['env'], env: [{ name: 'MY_DB_PORT', value: 'own' }] },
    { restartPolicy: 'Never' },
  ],
};
const job = {
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'batch' },
  spec: {
    template: {
      spec: {
        restartPolicy: 'Never',
        terminationGracePeriodSeconds: 2,
        initContainers: [
          { name: 'proxy', image: 'busybox', command: ['sleep', '999'], restartPolicy: 'Always' },
        ],
        containers: [{ name: 'work', image: 'busybox', command: ['sleep', '15'] }],
      },
    },
  },
};
let whileRunning: string;

beforeAll(() => {
  const playground = openPlayground();
  ({ type } = playground);
  type('kubectl create service clusterip my-db --tcp=5432:15432 --clusterip=10.96.0.50');
  type('kubectl create service clusterip headless --tcp=80 --clusterip=None');
  for (const [name, [own, spec]] of Object.entries(pods)) {
    playground.run(name, { image: 'busybox', command: ['sleep', '999'], ...own }, spec);
  }
  type(`echo '${JSON.stringify(job)}' | kubectl create -f -`);
  whileRunning = type('sleep 12; kubectl get pod -l job-name; kubectl describe pod -l job-name');
  const status = JSON.stringify({ conditions: [{ type: 'example.com/open', status: 'True' }] });
  type(`kubectl patch pod gated --subresource=status -p '{"status":${status}}'`);
  type('kubectl set image pod/new-image c=docker.io/library/busybox');
  type('kubectl delete pod http-hook --wait=false; sleep 18');
});

const events = (pod: string): string =>
  type(`kubectl get events --field-selector involvedObject.name=${pod}`);

it('a running sidecar is counted in READY, and described as a ready init container', () => {
  expect(whileRunning).toMatch(/2\/2 +Running/);
  const init = /^Init Containers:\n(.*?)^Containers:/ms.exec(whileRunning)?.[1];
  expect(init).toMatch(/proxy:.*State: +Running.*Ready: +True/s);
});

it('a Job completes although its sidecar had to be killed', () => {
  expect(type('kubectl get job batch')).toMatch(/Complete +1\/1/);
  expect(type('kubectl get pod -l job-name')).toMatch(/0\/2 +Completed/);
  expect(type('kubectl describe pod -l job-name')).toMatch(
    /proxy:.*State: +Terminated.*Exit Code: +1(37|43).*work:.*Exit Code: +0/s,
  );
});

it.each([
  ['root-image', 'Error: container has runAsNonRoot and image will run as root'],
  ['root-user', "Error: container's runAsUser breaks non-root policy"],
  ['other-user', 'Container started'],
  ['root-allowed', 'Container started'],
])('a container’s runAsNonRoot overrides the pod’s: pod %s has the event "%s"', (pod, expected) => {
  expect(events(pod)).toContain(expected);
});

it('a failed postStart hook kills the container', () => {
  expect(events('bad-hook')).toMatch(/Warning +FailedPostStartHook/);
  expect(events('bad-hook')).toMatch(/Killing .*FailedPostStartHook/);
});

it('an HTTP hook succeeds whatever the status code', () => {
  expect(events('http-hook')).toContain('Killing');
  expect(events('http-hook')).not.toContain('FailedPreStopHook');
});

it("a liveness probe that can't be run doesn't count as a failure", () => {
  expect(events('bad-port')).toContain('Liveness probe errored');
  expect(events('bad-port')).not.toContain('Killing');
});

it.each([
  ['links', 'MY_DB_SERVICE_HOST', '10.96.0.50'],
  ['links', 'MY_DB_SERVICE_PORT', '5432'],
  ['links', 'MY_DB_SERVICE_PORT_5432_15432', '5432'],
  ['links', 'MY_DB_PORT', 'tcp://10.96.0.50:5432'],
  ['links', 'MY_DB_PORT_5432_TCP_ADDR', '10.96.0.50'],
  ['links', 'MY_DB_PORT_5432_TCP_PROTO', 'tcp'],
  ['links', 'HEADLESS_SERVICE_HOST', undefined],
  ['links', 'KUBE_DNS_SERVICE_HOST', undefined],
  ['no-links', 'MY_DB_SERVICE_HOST', undefined],
  ['no-links', 'KUBERNETES_SERVICE_PORT', '443'],
  ['override', 'MY_DB_PORT', 'own'],
])('in pod %s, the Service variable %s is %s', (pod, name, expected) => {
  expect(new RegExp(`^${name}=(.*)`, 'm').exec(type(`kubectl logs ${pod}`))?.[1]).toBe(expected);
});

it.each([
  ['root-image', /is waiting to start: CreateContainerConfigError/],
  ['not-pulled', /is waiting to start: (image can't be pulled|trying and failing to pull image)/],
  ['links --previous', /previous terminated container "c" in pod "links" not found/],
])('kubectl logs %s says why there is no log', (args, expected) => {
  expect(type(`kubectl logs ${args}`)).toMatch(expected);
});

it.each([
  ['no-program', '{.status.phase} {..terminated.reason} {..exitCode}', 'Failed StartError 128'],
  ['no-program', '{..terminated.startedAt}', '1970-01-01T00:00:00Z'],
  ['not-restarted', '{.status.phase} {..restartCount}', 'Failed 0'],
  ['too-big', '{.status.phase} {.status.message}', "Failed Pod was rejected: Node didn't have"],
])('the final status of pod %s, read with %s, is "%s"', (pod, fields, expected) => {
  expect(type(`kubectl get pod ${pod} -o jsonpath='${fields}'; echo`)).toContain(expected);
});

it('a container starts in its workingDir', () => {
  expect(type('kubectl logs in-etc')).toMatch(/^\/etc$/m);
});

it.each([
  ['exec-passes', 'True'],
  ['exec-fails', 'False'],
  ['exec-hangs', 'False'],
  ['tcp-closed', 'False'],
  ['tcp-named', 'True'],
  ['gated', 'True'],
])('the Ready condition of pod %s is %s', (pod, expected) => {
  const path = '{.status.conditions[?(@.type=="Ready")].status}';
  expect(type(`kubectl get pod ${pod} -o jsonpath='${path}'; echo`)).toContain(expected);
});

it('a missing volume source holds the pod in ContainerCreating', () => {
  expect(type('kubectl get pod no-volume')).toContain('ContainerCreating');
  expect(events('no-volume')).toMatch(/FailedMount .*configmap "nosuch" not found/);
});

it('a changed image restarts the container, even with restart policy Never', () => {
  expect(type('kubectl get pod new-image')).toMatch(/Running +1 /);
});
