import {
  isStatus,
  nodeKind,
  podKind,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
} from '../../api/index.ts';
import { annotationOf, SELECTED_NODE } from '../../api/volume-binding.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import type { RestClient } from '../../client/rest/rest.ts';
import type { Process, Task } from '../../kernel/index.ts';
import { baseName, fileErrorTexts, parentPath, processEnvironmentOf } from '../../machine/index.ts';

/**
 * Creates and deletes volumes on one kind of storage. Methods return a string to report an error.
 */
interface Backend {
  /** Returns the PersistentVolume fields that locate the new volume's data, such as `hostPath`. */
  create(
    process: Process,
    claim: PersistentVolumeClaim,
    directory: string,
  ): PersistentVolume['spec'] | string;
  /** Deletes the volume's data. Returns false if the deletion hasn't finished yet. */
  remove(process: Process, client: RestClient, volume: PersistentVolume): Task<boolean | string>;
}

const LOCAL_ROOT = '/var/lib/lab-storage';
/** Where the provisioner's own pod mounts the NFS export. */
const NFS_MOUNT = '/export';

const local: Backend = {
  create(_process, claim, directory) {
    if (claim.spec.accessModes?.some((mode) => mode.endsWith('Many'))) {
      return 'a directory on one node supports only ReadWriteOnce and ReadWriteOncePod';
    }
    const node = annotationOf(claim, SELECTED_NODE);
    if (!node) return 'no node is selected: the class needs volumeBindingMode WaitForFirstConsumer';
    const matchExpressions = [
      { key: 'kubernetes.io/hostname', operator: 'In' as const, values: [node] },
    ];
    return {
      hostPath: { path: `${LOCAL_ROOT}/${directory}`, type: 'DirectoryOrCreate' },
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
    };
  },

  /**
   * The provisioner can't reach another node's disk, so it runs a pod on that node to delete the
   * data.
   */
  *remove({ env }, client, { metadata, spec }) {
    const [term] = spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
    const nodeName = term?.matchExpressions?.[0]?.values?.[0];
    const path = spec.hostPath?.path ?? '';
    if (!nodeName || parentPath(path) !== LOCAL_ROOT) return `${path} is not in ${LOCAL_ROOT}`;
    const node = yield* new ResourceClient(client, nodeKind).get(nodeName);
    if (isStatus(node) && node.code === 404) return true;
    const pods = new ResourceClient(client, podKind, env['POD_NAMESPACE']);
    const name = `delete-${metadata.name}`;
    let pod = yield* pods.get(name);
    if (isStatus(pod) && pod.code === 404)
      pod = yield* pods.create(helperPod(name, nodeName, path));
    if (isFailure(pod)) return failureText(pod);
    const phase = pod.status?.phase;
    if (phase !== 'Succeeded' && phase !== 'Failed') return false;
    const deleted = yield* pods.delete(name);
    if (isFailure(deleted)) return failureText(deleted);
    return phase === 'Succeeded' || `pod ${name} failed to delete ${path}`;
  },
};

function helperPod(name: string, nodeName: string, path: string): Pod {
  const container = {
    name: 'delete',
    image: 'busybox:1.37',
    command: ['rm', '-rf', `/volumes/${baseName(path)}`],
    volumeMounts: [{ name: 'volumes', mountPath: '/volumes' }],
  };
  const spec: Pod['spec'] = {
    nodeName,
    restartPolicy: 'Never',
    tolerations: [{ operator: 'Exists' }],
    containers: [container],
    volumes: [{ name: 'volumes', hostPath: { path: LOCAL_ROOT, type: 'DirectoryOrCreate' } }],
  };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec };
}

const nfs: Backend = {
  create(process, _claim, directory) {
    const { NFS_SERVER: server, NFS_PATH: root } = process.env;
    if (!server || !root) return 'NFS_SERVER and NFS_PATH must be set';
    const path = `${NFS_MOUNT}/${directory}`;
    const error = processEnvironmentOf(process).files.makeDirectory(path, true);
    if (error) return `mkdir ${path}: ${fileErrorTexts[error]}`;
    return { nfs: { server, path: `${root}/${directory}` } };
  },

  *remove(process, _client, { spec }) {
    const { NFS_PATH: root } = process.env;
    const path = spec.nfs?.path ?? '';
    if (parentPath(path) !== root) return `${path} is not in ${root}`;
    const error = processEnvironmentOf(process).files.removeAll(`${NFS_MOUNT}/${baseName(path)}`);
    return !error || error === 'ENOENT' || `remove ${path}: ${fileErrorTexts[error]}`;
  },
};

/** Keyed by a StorageClass's `provisioner` field. */
export const backends: ReadonlyMap<string, Backend> = new Map([
  ['lab.example.com/local', local],
  ['lab.example.com/nfs', nfs],
]);
