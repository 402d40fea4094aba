/* Works out from quorum and reachability whether an API survives. It uses no drill code. */
import {
  DEFAULT_DESIGN,
  hostsOf,
  moveHost,
  resize,
  spread,
  type Design,
} from '../../labs/designer/design.ts';
import type { Failure } from '../../labs/designer/failures.ts';

/** Only for designs whose control plane nodes and etcd hosts all have a zone, or all have none. */
export function survives(design: Design, failure: Failure): boolean {
  const all = hostsOf(design);
  const off = new Set(
    failure.kind === 'zone'
      ? all.filter(({ zone }) => zone === failure.zone)
      : failure.kind === 'host' || failure.kind === 'maintenance'
        ? all.filter(({ role }) => role === failure.role).slice(0, failure.kind === 'host' ? 1 : 2)
        : [],
  );
  const on = all.filter((host) => !off.has(host));
  const sideOf = (zone: string | undefined): boolean =>
    failure.kind === 'partition' && zone === failure.zone;
  const memberRole = design.etcd === 'stacked' ? 'control-plane' : 'etcd';
  const serves = (side: boolean): boolean => {
    const here = on.filter(({ zone }) => sideOf(zone) === side);
    const votes = here.filter(({ role }) => role === memberRole).length;
    return 2 * votes > design.etcdMembers && here.some(({ role }) => role === 'control-plane');
  };
  // The client is on the side `false`, and a load balancer without a zone reaches both.
  return on.some(
    ({ role, zone }) =>
      role === 'balancer' &&
      !sideOf(zone) &&
      (serves(false) || (zone === undefined && serves(true))),
  );
}

/** Every topology with up to `max` control plane nodes and members, without zones. */
export function sizesUpTo(max: number): Design[] {
  const counts = Array.from({ length: max }, (_, at) => at + 1);
  return counts.flatMap((controlPlanes) => [
    resize(DEFAULT_DESIGN, { controlPlanes, workers: 1 }),
    ...counts.map((etcdMembers) =>
      resize(DEFAULT_DESIGN, { etcd: 'external', controlPlanes, etcdMembers, workers: 1 }),
    ),
  ]);
}

export const layouts = {
  'three zones with a VIP': (design: Design): Design =>
    spread(resize(design, { loadBalancers: 2 }), 3),
  'two zones with a regional load balancer': (design: Design): Design =>
    moveHost(spread(design, 2), 'lb', undefined),
  'one zone': (design: Design): Design => spread(design, 1),
};
