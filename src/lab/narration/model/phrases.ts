import type {
  ComponentState,
  PodState,
  Scene,
  ServiceState,
  WorkloadState,
} from '../../../../labs/host/protocol/protocol.ts';
import {
  conditionOf,
  findLeader,
  formatCondition,
} from '../../../../labs/observers/account/components.ts';
import type { Named, NamedWorkload } from '../../../../labs/observers/account/event-shape.ts';
import { isApiUp } from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { plural } from '../../../ui/plural.ts';
import { factsOf } from './events.ts';
import { isAside, isDrawn, type Moment } from './sentence.ts';

/** A predicate: `is stopped`. */
export function formatStatus(scene: Scene, component: ComponentState): string {
  return formatCondition(conditionOf(scene, component));
}

/** The reader's pods that have a node and were created after all of these, newest first. */
export function findNewerPods({ cluster }: Scene, pods: readonly PodState[]): PodState[] {
  const lastUs = Math.max(...pods.map(({ createdUs }) => createdUs));
  return cluster!.pods
    .filter((one) => one.node && one.namespace !== 'kube-system' && one.createdUs > lastUs)
    .sort((a, b) => b.createdUs - a.createdUs);
}

/** Whether etcd regained its quorum in this step, and nothing has been stopped since. */
export function isApiBack(moment: Moment): boolean {
  const regained = factsOf(moment, 'quorum').findLast(({ change }) => change === 'regained');
  const stops = factsOf(moment, 'power', 'component').filter((one) =>
    one.kind === 'power' ? !one.isOn : one.change === 'stopped' || one.change === 'shutting-down',
  );
  return regained !== undefined && stops.every(({ atUs }) => atUs <= regained.atUs);
}

/** Undefined unless the API has come back in this step. */
export function formatBack(moment: Moment): string | undefined {
  const { scene } = moment;
  if (!isApiUp(scene) || !isApiBack(moment)) return undefined;
  return scene.cluster ? 'The API is back' : 'Writes work again';
}

/** The host that took the controller manager's Lease in this step, if that's drawn and taught. */
export function findSuccessor(moment: Moment): string | undefined {
  const name = 'kube-controller-manager';
  const hasMoved = factsOf(moment, 'leader').some((one) => one.name === name);
  return hasMoved && isDrawn(moment, name) && !isAside('Lease', moment.untaught)
    ? findLeader(moment.scene, name)?.host
    : undefined;
}

/** Empty if there's no successor. */
export function formatTakeover(moment: Moment): string {
  const host = findSuccessor(moment);
  return host ? `The controller manager on ${host} took over.` : '';
}

export function findService(
  { cluster }: Scene,
  { name, namespace }: Named,
): ServiceState | undefined {
  return cluster?.services.find((one) => one.name === name && one.namespace === namespace);
}

export function formatEndpoints({ endpoints, type }: ServiceState): string {
  if (type === 'ExternalName') return 'It’s a DNS alias, with no endpoints.';
  return `It has ${plural(endpoints.filter(({ isReady }) => isReady).length, 'ready endpoint')}.`;
}

export function findWorkload({ cluster }: Scene, wanted: NamedWorkload): WorkloadState | undefined {
  return cluster?.workloads.find(
    ({ kind, name, namespace }) =>
      kind === wanted.type && name === wanted.name && namespace === wanted.namespace,
  );
}
