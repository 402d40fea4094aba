/* The steps that build Kubernetes on top of the etcd cluster. */
import { manifestPath } from '../../topology/static-pods.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { optional } from '../kit/checklists/tasks.ts';
import { countInRotation, countServing, findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { failed, matches, ran } from '../kit/checks/programs.ts';
import { breaks } from './etcd-cluster.ts';
import { addressOf, MEMBERS } from './files.ts';

const CLIENT_FILES = ['etcd/ca.crt', 'apiserver-etcd-client.crt', 'apiserver-etcd-client.key'];

export const init: Checklist = {
  breaks,
  tasks: [
    optional(ranOnce((one) => one.machine === 'cp-1' && matches(one, /kubeadm init(?! phase)/))),
    setUp(checkClientFiles),
    { check: checkInit },
    {
      check: checkConnected,
      isWaiting: (_, view) => hasKubeconfig(view) && hasNetworkPlugin(view),
    },
  ],
};

export const join: Checklist = {
  breaks,
  tasks: [
    optional(ranOnce((one) => ran(one, /kubeadm token create/))),
    optional(ranOnce((one) => ran(one, /kubeadm init phase upload-certs/))),
    { check: checkSecondNode },
    { check: checkJoin, isWaiting: (_, view) => findNode(view, 'worker-1') !== undefined },
  ],
};

function checkClientFiles(view: LabView): string | undefined {
  const missing = CLIENT_FILES.filter(
    (name) => !view.file?.('cp-1', `/etc/kubernetes/pki/${name}`),
  );
  if (missing.length === 0) return undefined;
  const copy = view.programs.findLast((one) => matches(one, /scp /));
  if (copy && failed(copy, /scp .*pki/))
    return '`scp` doesn’t create directories. Use `mkdir -p` on `cp-1`.';
  return missing.length < CLIENT_FILES.length ? `\`pki/${missing[0]}\` is still missing.` : '';
}

function checkInit(view: LabView): string | undefined {
  const manifest = view.file?.('cp-1', manifestPath('kube-apiserver'));
  if (manifest === undefined) return '';
  if (!MEMBERS.every((host) => manifest.includes(`https://${addressOf(host)}:2379`))) {
    return (
      'The API server on `cp-1` doesn’t use your three etcd members. Run `kubeadm reset` there, ' +
      'and start again with `kubeadm-config.yaml`.'
    );
  }
  return undefined;
}

function checkConnected(view: LabView): string | undefined {
  if (countServing(view.scene, 'kube-apiserver') === 0) return 'The API server isn’t ready.';
  if (!hasKubeconfig(view)) return '';
  if (isReady(view, 'cp-1')) return undefined;
  return hasNetworkPlugin(view)
    ? 'Wait for `cp-1` to be `Ready`.'
    : '`cp-1` has no pod network yet.';
}

function checkSecondNode(view: LabView): string | undefined {
  if (!findNode(view, 'cp-2')) return '';
  return view.file?.('cp-2', manifestPath('kube-apiserver'))
    ? undefined
    : '`cp-2` joined as a worker. Reset it, delete its Node and join with `--control-plane`.';
}

function checkJoin(view: LabView): string | undefined {
  if (!findNode(view, 'worker-1')) return '';
  const starting = ['cp-2', 'worker-1'].find((name) => !isReady(view, name));
  if (starting) return `Wait for \`${starting}\` to be \`Ready\`.`;
  return countInRotation(view.scene) === 2 ? undefined : 'Wait for both API servers to be ready.';
}

export function hasKubeconfig(view: LabView): boolean {
  return view.file?.('workstation', '/root/.kube/config') !== undefined;
}

export function hasNetworkPlugin(view: LabView): boolean {
  return findObject(view, '/registry/daemonsets/kube-system/lab-cni') !== undefined;
}

export function findNode(view: LabView, name: string): ReturnType<typeof findObject> {
  return findObject(view, `/registry/minions/${name}`);
}

function isReady(view: LabView, name: string): boolean {
  const conditions = findNode(view, name)?.status?.['conditions'] ?? [];
  return (conditions as { type: string; status: string }[]).some(
    ({ type, status }) => type === 'Ready' && status === 'True',
  );
}
