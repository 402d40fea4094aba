/* One cluster for the whole file, with a namespace for each test. */
import { beforeAll, expect, test } from 'vitest';
import { openObservedCluster, type ObservedLab } from '../../observers/observed-lab.ts';
import { cronTab, definition } from './custom-resources.ts';

let lab: ObservedLab;

const sh = (line: string): string => lab.sh(`{ ${line}\n} 2>&1`).join('\n');
const create = (kind: string, name: string, spec: object, flags = ''): string => {
  const object = JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, spec });
  return sh(`echo '${object}' | kubectl create ${flags} -f -`);
};
const pod = (name: string, resources: object = {}, spec: object = {}): string =>
  create('Pod', name, { containers: [{ name: 'app', image: 'nginx', resources }], ...spec });
const claim = (name: string, storage: string): string =>
  create('PersistentVolumeClaim', name, {
    accessModes: ['ReadWriteOnce'],
    storageClassName: 'gold',
    resources: { requests: { storage } },
  });
const used = (): unknown =>
  JSON.parse(sh(`sleep 2; kubectl get quota q -o jsonpath='{.status.used}'`));

function enter(namespace: string, quotaFlags?: string): void {
  sh(
    `kubectl create ns ${namespace}; kubectl config set-context --current --namespace=${namespace}`,
  );
  sh(quotaFlags ? `kubectl create quota q ${quotaFlags}; sleep 2` : 'sleep 1');
}

beforeAll(async () => {
  lab = await openObservedCluster('stacked-1-2');
});

test('a pod quota limits a burst of pods, and deleted or finished pods free it up', () => {
  enter('count', '--hard=pods=3,count/deployments.apps=1,configmaps=5');
  sh('kubectl create deployment web --image=nginx --replicas=12; sleep 10');
  expect(sh('kubectl get pods -o name | wc -l')).toBe('3');
  expect(sh('kubectl get quota')).toMatch(
    /^NAME +REQUEST +LIMIT +AGE\nq +configmaps: 1\/5, count\/deployments.apps: 1\/1, pods: 3\/3 /,
  );
  expect(pod('extra')).toContain(
    '"extra" is forbidden: exceeded quota: q, requested: pods=1, used: pods=3, limited: pods=3',
  );
  expect(sh('kubectl create deployment two --image=nginx')).toContain('exceeded quota: q');
  sh('kubectl delete deployment web; sleep 10');
  sh('kubectl run job --image=busybox --restart=Never -- true; sleep 15');
  sh('kubectl run dry --image=nginx --dry-run=server');
  expect(used()).toEqual({ pods: '0', 'count/deployments.apps': '0', configmaps: '1' });
});

test('a compute quota needs requests, which a LimitRange can supply', () => {
  enter('compute', '--hard=requests.cpu=1,limits.memory=1.5Gi');
  expect(pod('bare')).toContain(
    'failed quota: q: must specify limits.memory for: app; requests.cpu for: app',
  );
  const limits = [{ type: 'Container', max: { memory: '1Gi' }, min: { cpu: '0.1' } }];
  create('LimitRange', 'defaults', { limits });
  expect(pod('one')).toBe('pod/one created');
  expect(sh('kubectl describe pod one')).toContain(
    'LimitRanger plugin set: cpu, memory request for container app; memory limit for container app',
  );
  expect(pod('two')).toContain(
    'requested: limits.memory=1Gi, used: limits.memory=1Gi, limited: limits.memory=1536Mi',
  );
  expect(sh('kubectl describe quota q').split('\n')).toEqual([
    'Name:          q',
    'Namespace:     compute',
    'Resource       Used  Hard',
    '--------       ----  ----',
    'limits.memory  1Gi   1536Mi',
    'requests.cpu   100m  1',
  ]);
  expect(sh('kubectl describe ns compute')).toMatch(
    /Quotas\n {2}Name: +q\n.*\nResource Limits\n.* Container +memory +- +1Gi +1Gi +1Gi +-/s,
  );
});

test('a LimitRange bounds containers, pods and claims', () => {
  enter('bounds');
  create('LimitRange', 'bounds', {
    limits: [
      {
        type: 'Container',
        min: { cpu: '200m' },
        max: { cpu: '800m' },
        maxLimitRequestRatio: { cpu: 2 },
      },
      { type: 'Pod', max: { cpu: 1 } },
      { type: 'PersistentVolumeClaim', max: { storage: '2Gi' } },
    ],
  });
  expect(pod('low', { limits: { cpu: '100m' } })).toMatch(
    /forbidden: minimum cpu usage per Container is 200m, but request is 100m$/,
  );
  expect(pod('high', { limits: { cpu: 1.5 } })).toContain(
    '[maximum cpu usage per Container is 800m, but limit is 1500m, maximum cpu usage per Pod is 1,',
  );
  expect(pod('bursty', { requests: { cpu: '200m' } })).toContain(
    'cpu max limit to request ratio per Container is 2, but provided ratio is 4.000000',
  );
  const initContainers = [{ name: 'first', image: 'busybox' }];
  expect(pod('init', {}, { initContainers })).toBe('pod/init created');
  const sidecar = { initContainers: [{ ...initContainers[0], restartPolicy: 'Always' }] };
  expect(pod('sidecar', {}, sidecar)).toContain('per Pod is 1, but limit is 1600m');
  expect(claim('big', '3Gi')).toContain(
    'maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 3Gi',
  );
});

test('a quota counts only the pods that match its scopes', () => {
  enter('scopes', '--hard=pods=0 --scopes=BestEffort,NotTerminating');
  expect(pod('plain')).toContain('exceeded quota');
  expect(pod('sized', { requests: { cpu: '10m' } })).toBe('pod/sized created');
  expect(pod('brief', {}, { activeDeadlineSeconds: 60 })).toBe('pod/brief created');
  const critical = { scopeName: 'PriorityClass', operator: 'In', values: ['system-node-critical'] };
  create('ResourceQuota', 'critical', {
    hard: { pods: 0 },
    scopeSelector: { matchExpressions: [critical] },
  });
  sh('sleep 2');
  const brief = { activeDeadlineSeconds: 60, priorityClassName: 'system-node-critical' };
  expect(pod('vip', {}, brief)).toContain('exceeded quota: critical');
  expect(used()).toEqual({ pods: '0' });
});

test('storage and node ports count against a quota, unless the request fails', () => {
  const gold = 'gold.storageclass.storage.k8s.io/requests.storage';
  enter('other', `--hard=${gold}=3Gi,services.nodeports=0,secrets=5`);
  claim('one', '2Gi');
  expect(claim('two', '2Gi')).toContain(`requested: ${gold}=2Gi, used: ${gold}=2Gi`);
  sh('kubectl create service clusterip web --tcp=80');
  expect(sh(`kubectl patch service web -p '{"spec":{"type":"NodePort"}}'`)).toContain(
    'exceeded quota: q, requested: services.nodeports=1',
  );
  sh('kubectl create secret generic twice; kubectl create secret generic twice');
  expect(used()).toMatchObject({ secrets: '2' });
  for (let minutes = 0; minutes < 5; minutes++) sh('sleep 60');
  expect(used()).toMatchObject({ secrets: '1' });
});

test('a quota counts a custom resource whose CRD is created later', () => {
  enter('custom', '--hard=count/crontabs.example.com=1');
  const apply = (object: object): string =>
    sh(`echo '${JSON.stringify(object)}' | kubectl apply -f -; sleep 2`);
  apply(definition('CronTab'));
  expect(apply(cronTab('one'))).toContain('one created');
  expect(apply(cronTab('two'))).toContain('exceeded quota: q, requested: count/crontabs.example');
  sh('kubectl delete crontab one');
  expect(used()).toEqual({ 'count/crontabs.example.com': '0' });
});

test.each([
  ['--hard=pod=1', 'must be a standard resource for quota'],
  ['--hard=pods=1.5', 'Invalid value: "1500m": must be an integer'],
  ['--hard=pods', 'Invalid argument syntax pods, expected <resource>=<value>'],
  ['--hard=cpu=lots', 'quantities must match the regular expression'],
  ['--hard=cpu=1 --scopes=BestEffort', 'unsupported scope applied to resource'],
  ['--scopes=Terminating,NotTerminating', 'conflicting scopes'],
])('kubectl create quota %s is refused', (flags, message) => {
  expect(sh(`kubectl create quota bad ${flags}`)).toContain(message);
});

test('a LimitRange with contradictory limits is rejected', () => {
  const limits = [{ type: 'Container', min: { cpu: 2 }, max: { cpu: 1 } }];
  expect(create('LimitRange', 'bad', { limits })).toContain(
    'spec.limits[0].min[cpu]: Invalid value: "2": min value 2 is greater than max value 1',
  );
});
