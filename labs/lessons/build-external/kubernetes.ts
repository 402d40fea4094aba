/* The checks for the steps that build Kubernetes on top of the etcd cluster. */
import { manifestPath } from '../../topology/static-pods.ts';
import { countInRotation, countServing, findObject } from '../kit/checks/checks.ts';
import { failed, matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { waiting, type Miss } from '../kit/tasks/index.ts';
import { addressOf, MEMBERS } from './files.ts';

const CLIENT_FILES = ['etcd/ca.crt', 'apiserver-etcd-client.crt', 'apiserver-etcd-client.key'];

export function checkClientFiles(view: LabView): string | undefined {
  const missing = CLIENT_FILES.filter(
    (name) => !view.file?.('cp-1', `/etc/kubernetes/pki/${name}`),
  );
  if (missing.length === 0) {
    const authorityOn = (host: string) => view.file?.(host, '/etc/kubernetes/pki/etcd/ca.crt');
    const isSame = authorityOn('cp-1') === authorityOn('etcd-1');
    return isSame ? undefined : '`pki/etcd/ca.crt` on `cp-1` isn’t the one from `etcd-1`.';
  }
  const copy = view.programs.findLast((one) => matches(one, /scp /));
  if (copy && failed(copy, /scp .*pki/))
    return '`scp` doesn’t create directories. Use `mkdir -p` on `cp-1`.';
  return missing.length < CLIENT_FILES.length ? `\`pki/${missing[0]}\` is still missing.` : '';
}

export function checkInit(view: LabView): string | undefined {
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

export function checkConnected(view: LabView): string | Miss | undefined {
  if (countServing(view.scene, 'kube-apiserver') === 0)
    return waiting('The API server isn’t ready.');
  if (!hasKubeconfig(view)) {
    return hasNetworkPlugin(view) ? 'The workstation has no `~/.kube/config` yet.' : '';
  }
  if (isReady(view, 'cp-1')) return undefined;
  return hasNetworkPlugin(view)
    ? waiting('Wait for `cp-1` to be `Ready`.')
    : '`cp-1` has no pod network yet.';
}

export function checkSecondNode(view: LabView): string | undefined {
  if (!findNode(view, 'cp-2')) return '';
  return view.file?.('cp-2', manifestPath('kube-apiserver'))
    ? undefined
    : '`cp-2` joined as a worker. Reset it, delete its Node and join with `--control-plane`.';
}

export function checkJoin(view: LabView): string | Miss | undefined {
  if (!findNode(view, 'worker-1')) return '';
  if (view.file?.('worker-1', manifestPath('kube-apiserver'))) {
    return '`worker-1` joined as a control-plane node. Reset it, delete its Node and join again.';
  }
  const starting = ['cp-2', 'worker-1'].find((name) => !isReady(view, name));
  if (starting) return waiting(`Wait for \`${starting}\` to be \`Ready\`.`);
  return countInRotation(view.scene) === 2
    ? undefined
    : waiting('Wait for both API servers to be ready.');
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
