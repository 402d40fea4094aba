/* Traces through the StatefulSet controller, the binder and the provisioner, in one cluster. */
import { beforeAll, expect, test } from 'vitest';
import { parts } from '../../../labs/host/parts.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { stackedTopology, withFiles, withStorage } from '../../../labs/topology/spec.ts';
import { statefulSet } from '../../cluster/controllers/stateful-sets.ts';
import { TracedLab } from './traced-lab.ts';

const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const db = statefulSet('db', {
  replicas: 2,
  volumeClaimTemplates: [{ metadata: { name: 'data' }, spec }],
});
const files = { 'db.json': JSON.stringify(db) };
const playground = findLesson('playground/stacked-1-2')!;
const lesson = { ...playground, topology: withStorage(withFiles(stackedTopology(1, 2), files)) };
const lab = new TracedLab({ ...parts, labs: [lesson] });

beforeAll(() => lab.open({ lesson: 'playground/stacked-1-2' }));

test('a trace shows claims before pods, and volumes before scheduling', () => {
  expect(lab.trace('kubectl apply -f db.json', 15).slice(3, 10)).toEqual([
    'The StatefulSet controller sees the change and creates 2 PersistentVolumeClaims.',
    'The StatefulSet controller sees the change and creates 2 pods.',
    'The scheduler selects a node for 2 PersistentVolumeClaims.',
    'The PersistentVolume controller (the binder) asks a provisioner for 2 volumes.',
    'The provisioner (lab-provisioner) creates 2 PersistentVolumes.',
    'The PersistentVolume controller (the binder) binds 2 PersistentVolumeClaims.',
    'The scheduler assigns 2 pods to worker-1 and worker-2.',
  ]);
});

test('a pod stops before its replacement with the same name starts', () => {
  expect(lab.trace('kubectl delete pod db-0', 10).join(' ')).toMatch(
    /stops the container.*StatefulSet controller .* creates a pod.*starts the container/,
  );
});

test('without a provisioner, the trace ends at the claim', () => {
  lab.run('kubectl -n kube-system scale deploy lab-provisioner --replicas=0');
  expect(lab.trace('kubectl scale sts db --replicas=3').at(-1)).toBe(
    '✕ A claim is still waiting for its volume, so the pod stays Pending with no node.',
  );
});
