/**
 * Building a cluster with external etcd. The reader sets up three etcd members with kubeadm's
 * phases, initializes Kubernetes on top of them, and then replaces a member without kubeadm's help.
 * Packages and the load balancer, which the previous chapter covers, are ready at the start.
 */
import { externalTopology, withEmptyHosts, withFiles, withSetup } from '../../topology/spec.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { LabView, Lesson } from '../kit/definition/lesson.ts';
import { anyOrder } from '../kit/definition/needs.ts';
import { doneBy, leftAlone, type Start } from '../kit/starts/starts.ts';
import {
  certificates,
  checkCertificates,
  hostOf,
  kubelets,
  members,
  reset,
  yourTurn,
} from './etcd-cluster.ts';
import { files, MEMBERS, setup } from './files.ts';
import { findNode, hasKubeconfig, hasNetworkPlugin, init, join } from './kubernetes.ts';
import { words } from './steps.ts';

const DROP_IN = '/etc/systemd/system/kubelet.service.d/20-etcd-service-manager.conf';

function after(step: string, isSo: (view: LabView) => boolean): Start {
  return doneBy(isSo, words.steps.find(({ id }) => id === step)!.solution as string[]);
}

const hasMembers = (view: LabView): boolean =>
  MEMBERS.filter((host) => view.file?.(host, manifestPath('etcd'))).length >= 2;

// The last steps wipe etcd-3, so the certificates are required only until etcd has started.
const built: readonly Start[] = [
  after('kubelets', (view) => MEMBERS.every((host) => view.file?.(host, DROP_IN))),
  after('certificates', (view) => hasMembers(view) || !checkCertificates(view)),
  after('members', hasMembers),
  after('init', (view) => hasKubeconfig(view) && hasNetworkPlugin(view)),
  after('join', (view) => ['cp-2', 'worker-1'].every((name) => findNode(view, name))),
];

export const lesson: Lesson = {
  words,
  seed: 'build-external-1',
  topology: withSetup(withFiles(withEmptyHosts(externalTopology(3, 2, 1)), files), ...setup),
  ...checklists(words, {
    kubelets,
    certificates,
    members,
    init,
    join,
    reset,
    'your-turn': yourTurn,
  }),
  needs: anyOrder(words, { reset: ['members'], 'your-turn': ['reset'] }),
  starts: {
    certificates: built.slice(0, 1),
    members: built.slice(0, 2),
    init: built.slice(0, 3),
    join: built.slice(0, 4),
    reset: built,
    'your-turn': [
      ...built,
      after('reset', ({ scene }) => hostOf(scene, 'etcd-3').isEmpty === true),
      leftAlone('etcd-3'),
    ],
  },
};
