/* Each step builds on the earlier ones, so solving a step first runs any that are still undone. */
import type { LabView } from '../kit/definition/lesson.ts';
import { doneBy, type Start } from '../kit/starts/starts.ts';
import { briefly, condition } from '../kit/tasks/index.ts';
import {
  canJoin,
  countBackends,
  findMissingFlag,
  findNode,
  hasJoined,
  hasNetworkPlugin,
} from './progress.ts';
import { hasJoinedInRole, hasKubeconfig, hasPackages, isHalfJoined } from './progress.ts';
import { CONFIGURE_BALANCER, COPY_KUBECONFIG, INIT, install, join, waitFor } from './commands.ts';

const HOSTS = ['cp-1', 'cp-2', 'cp-3', 'worker-1'];

function isAbsent(view: LabView, host: string): boolean {
  return !hasJoined(view, host) && findNode(view, host) === undefined;
}

function remove(host: string): string[] {
  return [`ssh ${host} kubeadm reset -f`, `kubectl delete node ${host} --ignore-not-found`];
}

export function absent(host: string): Start {
  return doneBy((view) => isAbsent(view, host), remove(host));
}

/**
 * Prepares a host for `kubeadm join`. It undoes a join that failed or used the wrong role, and
 * deletes a Node object that `kubeadm reset` left behind.
 */
export function joinable(host: string): Start {
  const isClean = (view: LabView): boolean =>
    !isHalfJoined(view, host) && (hasJoinedInRole(view, host) || isAbsent(view, host));
  return doneBy(isClean, remove(host));
}

function joined(host: string): Start[] {
  return [joinable(host), doneBy((view) => hasJoined(view, host), [...join(host), waitFor(host)])];
}

export const hostsPrepared = [
  doneBy((view) => HOSTS.every((host) => hasPackages(view, host)), [install(...HOSTS)]),
  doneBy(({ scene }) => countBackends(scene) >= 3, [CONFIGURE_BALANCER]),
  doneBy((view) => findMissingFlag(view) === undefined, ['ssh cp-1 kubeadm reset -f']),
];
export const initDone = [
  ...hostsPrepared,
  doneBy((view) => hasJoined(view, 'cp-1'), INIT),
  doneBy(hasKubeconfig, [COPY_KUBECONFIG]),
];
export const oneNode = [
  ...initDone,
  doneBy(hasNetworkPlugin, ['kubectl apply -f cni.yaml', waitFor('cp-1')]),
];
export const twoNodes = [...oneNode, ...joined('cp-2')];
export const threeNodes = [...twoNodes, ...joined('cp-3')];
export const fourNodes = [...threeNodes, ...joined('worker-1')];

export const prepared = [
  condition('the packages installed on `cp-1`', (view) => canJoin(view, 'cp-1')),
  briefly(condition('HAProxy configured', ({ scene }) => countBackends(scene) >= 3)),
];
export const initialized = condition('`cp-1` initialized and `kubectl` set up', hasKubeconfig);
/** The DaemonSet can't be read while etcd is down, which some steps cause. */
export const running = [initialized, briefly(condition('a CNI plugin', hasNetworkPlugin))];
