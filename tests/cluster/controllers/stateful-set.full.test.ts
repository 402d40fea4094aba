/* One cluster for the whole file: each test continues from the one before it. */
import { beforeAll, expect, test } from 'vitest';
import { openObservedCluster, type ObservedLab } from '../../observers/observed-lab.ts';
import { statefulSet } from './stateful-sets.ts';

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute';

let lab: ObservedLab;

const sh = (line: string): string[] => lab.sh(`{ ${line}\n} 2>&1`);
const apply = (object: object): string[] =>
  sh(`echo '${JSON.stringify(object)}' | kubectl apply -f -`);
const patch = (name: string, spec: object): string[] =>
  sh(`kubectl patch sts ${name} --type=merge -p '${JSON.stringify({ spec })}'`);
const field = (objects: string, path: string): string[] =>
  sh(`kubectl get ${objects} --no-headers -o custom-columns=:${path}`);
const images = (): string[] => field('pods -l app=db', '.spec.containers[0].image');
const events = (name: string): string[] =>
  field(`events --field-selector involvedObject.name=${name}`, '.message');

beforeAll(async () => {
  lab = await openObservedCluster('stacked-1-2');
  sh('kubectl delete pods --all');
});

test('pods start in order, spread over the nodes, and each has a DNS name', () => {
  sh('kubectl create service clusterip db --clusterip=None --tcp=80');
  apply(statefulSet('db', { replicas: 3 }));
  const status = sh('kubectl rollout status sts/db');
  expect(status).toContain('Waiting for 2 pods to be ready...');
  expect(status.at(-1)).toBe('partitioned roll out complete: 3 new pods have been updated...');
  expect(events('db')).toEqual(
    [0, 1, 2].map((n) => `Create Pod db-${n} in StatefulSet db successful`),
  );
  expect(new Set(field('pods db-0 db-1', '.spec.nodeName')).size).toBe(2);
  expect(sh('kubectl get all').join('\n')).toMatch(/NAME +READY +AGE\nstatefulset.apps\/db +3\/3/);
  expect(sh('kubectl exec db-1 -- hostname')).toEqual(['db-1']);
  expect(sh('kubectl exec sts/db -- hostname')).toEqual(['db-0']);
  expect(sh('kubectl logs sts/db')[0]).toBe('Found 3 pods, using pod/db-0');
  const lookup = 'nslookup db-1.db.default.svc.cluster.local';
  expect(sh(`kubectl run q --image=busybox -i --rm --restart=Never -- ${lookup}`)).toContain(
    `Address: ${field('pod db-1', '.status.podIP')[0]}`,
  );
  expect(sh('kubectl describe sts db')).toEqual(
    expect.arrayContaining([
      'Replicas:           3 desired | 3 total',
      '  Partition:        0',
      'Pods Status:        3 Running / 0 Waiting / 0 Succeeded / 0 Failed',
    ]),
  );
});

test('invalid and immutable fields are refused', () => {
  expect(patch('db', { serviceName: 'other' })[0]).toContain(
    "spec: Forbidden: updates to statefulset spec for fields other than 'replicas'",
  );
  expect(patch('db', { updateStrategy: { type: 'OnDelete' } })[0]).toContain(
    "only allowed for updateStrategy 'RollingUpdate'",
  );
  expect(apply(statefulSet('bad', { podManagementPolicy: 'parallel' }))[0]).toContain(
    "must be 'OrderedReady' or 'Parallel'",
  );
  expect(sh('kubectl expose sts db --port=80')).toEqual([
    'error: cannot expose a StatefulSet.apps',
  ]);
  expect(sh('kubectl scale sts db --replicas=100000').join()).toContain('too many pods');
});

test('a partition holds back the lower ordinals, and a rollout can be undone', () => {
  patch('db', { updateStrategy: { rollingUpdate: { partition: 2 } } });
  sh('kubectl set image sts/db app=httpd; kubectl rollout status sts/db');
  sh('kubectl delete pod db-0; sleep 10');
  expect(images()).toEqual(['nginx', 'nginx', 'httpd']);
  patch('db', { updateStrategy: { rollingUpdate: { partition: 0 } } });
  sh('kubectl rollout status sts/db');
  expect(images()).toEqual(['httpd', 'httpd', 'httpd']);
  expect(field('sts db', '.status.currentRevision')).toEqual(
    field('sts db', '.status.updateRevision'),
  );
  sh('kubectl rollout undo sts/db; kubectl rollout status sts/db');
  expect(images()).toEqual(['nginx', 'nginx', 'nginx']);
  expect(sh('kubectl rollout history sts/db').slice(2)).toEqual([
    '2         <none>',
    '3         <none>',
  ]);
  patch('db', { revisionHistoryLimit: 0 });
  sh('kubectl rollout restart sts/db; kubectl rollout status sts/db; sleep 1');
  expect(field('controllerrevisions', '.revision')).toEqual(['4']);
});

test('a disruption budget counts the replicas, and holds up a drain', () => {
  sh('kubectl create pdb db --selector=app=db --max-unavailable=0; sleep 2');
  expect(field('pdb db', '.status.expectedPods')).toEqual(['3']);
  const drain = 'kubectl drain worker-1 --ignore-daemonsets --timeout=40s';
  expect(sh(drain).join()).toContain("would violate the pod's disruption budget");
  sh(`kubectl patch pdb db -p '{"spec":{"maxUnavailable":1}}'`);
  expect(sh(drain).at(-1)).toBe('node/worker-1 drained');
  sh('kubectl wait --for=jsonpath={.status.readyReplicas}=3 sts/db; kubectl uncordon worker-1');
  expect(field('pods -l app=db', '.spec.nodeName')).toEqual(Array(3).fill('worker-2'));
});

test('a new StatefulSet adopts the pods of one that was deleted with --cascade=orphan', () => {
  const uids = field('pods -l app=db', '.metadata.uid');
  sh('kubectl get sts db -o yaml > db.yaml; kubectl delete sts db --cascade=orphan');
  sh('kubectl create -f db.yaml; sleep 5');
  expect(field('pods -l app=db', '.metadata.uid')).toEqual(uids);
  expect(field('sts db', '.status.readyReplicas')).toEqual(['3']);
});

test('a pod on an unresponsive node is not replaced until someone confirms that it is gone', () => {
  sh('ssh worker-2 systemctl stop kubelet; sleep 60; kubectl delete pods -l app=db --wait=false');
  sh('sleep 100');
  expect(sh('kubectl get pods -l app=db --no-headers').join()).toMatch(/(Terminating.*){3}/);
  sh('kubectl delete pod db-0 --force; sleep 10');
  expect(field('pods -l app=db', '.spec.nodeName')).toEqual(['worker-1', 'worker-2', 'worker-2']);
  sh(`kubectl taint node worker-2 ${OUT_OF_SERVICE}; sleep 40`);
  expect(field('pods -l app=db', '.spec.nodeName')).toEqual(Array(3).fill('worker-1'));
  sh('kubectl delete sts db; sleep 5');
  expect(sh('kubectl get pods,controllerrevisions -o name')).toEqual([]);
});

test('claims are kept unless the retention policy says to delete them', () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec }];
  const claims = (): string[] => sh('sleep 10; kubectl get pvc -l app=kv -o name');
  const named = (...ordinals: number[]) =>
    ordinals.map((n) => `persistentvolumeclaim/data-kv-${n}`);
  apply(statefulSet('kv', { replicas: 3, podManagementPolicy: 'Parallel', volumeClaimTemplates }));
  expect(claims()).toEqual(named(0, 1, 2));
  expect(events('kv')).toContain('Create Claim data-kv-0 Pod kv-0 in StatefulSet kv success');
  expect(field('pod kv-1', '.spec.volumes[0].persistentVolumeClaim.claimName')).toEqual([
    'data-kv-1',
  ]);
  sh('kubectl scale sts kv --replicas=2');
  expect(claims()).toEqual(named(0, 1, 2));
  patch('kv', { replicas: 1, persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } });
  expect(claims()).toEqual(named(0, 2));
  patch('kv', { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } });
  sh('sleep 1; kubectl delete sts kv');
  expect(claims()).toEqual(named(2));
});
