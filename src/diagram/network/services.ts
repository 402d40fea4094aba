import type {
  ClusterState,
  RequestState,
  Scene,
  ServiceState,
} from '../../../labs/host/protocol/protocol.ts';
import { isUserObject } from '../cluster-index.ts';
import { matchesAny, objectSubjects, rankByFocus } from '../subjects.ts';

/** Older requests aren't drawn, because they may no longer reflect the state of the cluster. */
const RECENT_US = 120_000_000;
const SERVICES_SHOWN = 2;

export function serviceKey({ name, namespace }: ServiceState): string {
  return `${namespace}/${name}`;
}

export function isClusterDns(service: ServiceState): boolean {
  return serviceKey(service) === 'kube-system/kube-dns';
}

export function recentRequests({ atUs }: Scene, { requests }: ClusterState): RequestState[] {
  return requests.filter((request) => atUs - request.atUs < RECENT_US);
}

/**
 * Splits the Services into those to draw in full and the rest. The DNS Service is drawn first,
 * because a request starts with a lookup.
 */
export function chooseServices(
  { requests, services }: ClusterState,
  focus: readonly string[],
): { readonly shown: ServiceState[]; readonly others: ServiceState[] } {
  const subjects = (service: ServiceState): string[] => objectSubjects('Service', service);
  const used = requests
    .toReversed()
    .flatMap(({ service }) => (service ? `Service/${service}` : []));
  const wanted = [...focus, ...used];
  const candidates = services.filter(
    (one) =>
      isClusterDns(one) ||
      matchesAny(subjects(one), wanted) ||
      (isUserObject(one) && serviceKey(one) !== 'default/kubernetes'),
  );
  const ranked = rankByFocus(candidates, wanted, subjects, lacksEndpoints);
  const others = ranked.slice(SERVICES_SHOWN);
  const shown = candidates.filter((one) => !others.includes(one));
  return { shown: shown.sort((a, b) => Number(isClusterDns(b)) - Number(isClusterDns(a))), others };
}

export function lacksEndpoints({ endpoints, type }: ServiceState): boolean {
  return type !== 'ExternalName' && !endpoints.some(({ isReady }) => isReady);
}
