import { openSession } from '../../../labs/host/open-session.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { stackedTopology, withStorage } from '../../../labs/topology/spec.ts';
import { shell } from '../../observers/observed-lab.ts';

export interface StorageLab {
  readonly session: Session;
  /** Returns standard output and standard error. */
  sh(line: string): string;
  apply(...objects: object[]): string;
  field(object: string, path: string): string;
  /** The messages of an object's events. */
  events(name: string): string;
}

export async function openStorageLab(): Promise<StorageLab> {
  const topology = withStorage(stackedTopology(1, 2));
  const session = await openSession({ lesson: { ...findLesson('scheduler')!, topology } });
  const sh = (line: string): string => shell(session, `{ ${line}\n} 2>&1`).join('\n');
  return {
    session,
    sh,
    apply: (...items) => {
      const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
      return sh(`echo '${list}' | kubectl apply -f - && sleep 10`);
    },
    field: (object, path) => sh(`kubectl get ${object} -o jsonpath='{${path}}'`),
    events: (name) => sh(`kubectl get events --field-selector involvedObject.name=${name} -o wide`),
  };
}

export function claim(name: string, spec: object = {}, storage = '1Gi'): object {
  const defaults = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } };
  const type = { apiVersion: 'v1', kind: 'PersistentVolumeClaim' };
  return { ...type, metadata: { name }, spec: { ...defaults, ...spec } };
}

export function volume(name: string, spec: object, storage = '1Gi'): object {
  const defaults = { accessModes: ['ReadWriteOnce'], capacity: { storage } };
  const type = { apiVersion: 'v1', kind: 'PersistentVolume' };
  return { ...type, metadata: { name }, spec: { ...defaults, ...spec } };
}

export function storageClass(name: string, fields: object): object {
  return { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass', metadata: { name }, ...fields };
}

/** A pod that mounts the claim at /data. */
export function pod(
  name: string,
  claimName: string,
  spec: object = {},
  mount: object = {},
): object {
  const volumeMounts = [{ name: 'data', mountPath: '/data', ...mount }];
  const containers = [{ name: 'app', image: 'nginx', volumeMounts }];
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName } }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers, volumes, ...spec },
  };
}

export function on(node: string): object {
  return { nodeSelector: { 'kubernetes.io/hostname': node } };
}
