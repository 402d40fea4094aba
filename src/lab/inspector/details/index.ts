import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { qualifiedName } from '../../../diagram/appearance/format.ts';
import type { Target } from '../../../diagram/target.ts';
import { componentDetails } from './component.ts';
import { connectionDetails } from './connection.ts';
import type { Details } from './details.ts';
import { hostDetails, zoneDetails } from './host.ts';
import { endpointDetails, requestDetails, rulesDetails, serviceDetails } from './network.ts';
import { programDetails } from './program.ts';
import { storageDetails } from './storage.ts';
import { podDetails, podGroupDetails, workloadDetails } from './workloads.ts';

/** Returns undefined if the target no longer exists. */
export function detailsOf(scene: Scene, target: Target): Details | undefined {
  const { cluster } = scene;
  switch (target.type) {
    case 'host':
      return hostDetails(scene, target.host);
    case 'zone':
      return zoneDetails(scene, target.name);
    case 'component':
      return componentDetails(scene, target);
    case 'program':
      return cluster && programDetails(cluster, target.name);
    case 'connection':
      return connectionDetails(scene, target.from, target.to);
    case 'pod':
      return podDetails(scene, target.namespace, target.name);
    case 'pods':
      return cluster && podGroupDetails(scene, target.node);
    case 'workload':
      return cluster && workloadDetails(cluster, target);
    case 'storage':
      return storageDetails(scene, target);
    case 'requests':
      return cluster && requestDetails(scene, cluster, target.host);
  }
  const service = cluster?.services.find(
    ({ namespace, name }) => namespace === target.namespace && name === target.name,
  );
  if (!cluster || !service) return undefined;
  if (target.type === 'rules') return rulesDetails(scene, cluster, service, target.node);
  return target.type === 'service'
    ? serviceDetails(cluster, service)
    : endpointDetails(cluster, service);
}

export function titleOf(target: Target): string {
  switch (target.type) {
    case 'host':
      return target.host;
    case 'program':
    case 'zone':
      return target.name;
    case 'component':
      return `${target.name} on ${target.host}`;
    case 'connection': {
      const { from, to } = target;
      if (from.host === to.host) return `${from.name} → ${to.name}`;
      return `${from.host} ${from.name === to.name ? '↔' : '→'} ${to.host}`;
    }
    case 'pod':
      return `Pod ${qualifiedName(target)}`;
    case 'pods':
      return target.node === undefined ? 'Unscheduled pods' : `Pods on ${target.node}`;
    case 'workload':
    case 'storage':
      return `${target.kind} ${qualifiedName(target)}`;
    case 'service':
      return `Service ${qualifiedName(target)}`;
    case 'endpoints':
      return `EndpointSlices of ${target.name}`;
    case 'rules':
      return `Rules for ${target.name} on ${target.node}`;
    case 'requests':
      return `Requests from ${target.host}`;
  }
}
