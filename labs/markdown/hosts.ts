import { isStacked, machinesOf, type TopologySpec } from '../topology/spec.ts';
import { suggest } from '../shell/near-miss.ts';

/** `on` is a comma-separated list of host names and roles. */
export function resolveHosts(
  on: string,
  topology: TopologySpec | undefined,
  fail: (why: string) => never,
): string[] {
  // The file's `cluster` has a mistake, so there's no telling which hosts it was meant to have.
  if (topology === undefined) return [on];
  const groups = new Map(topology.machines.map(({ name }) => [name, [name]]));
  const roles = [
    ['control-plane', 'control-plane'],
    ['worker', 'worker'],
    ['etcd', isStacked(topology) ? 'control-plane' : 'etcd'],
    ['lb', 'balancer'],
  ] as const;
  for (const [group, role] of roles) {
    const hosts = machinesOf(topology, role).flatMap(({ isSpare, name }) => (isSpare ? [] : name));
    if (hosts.length > 0) groups.set(group, hosts);
  }
  const hosts = on.split(',').flatMap((word) => {
    const name = word.trim();
    const advice = (): string => `Use one of: ${[...groups.keys()].join(', ')}.`;
    // A wrong number, as in `cp-4`, isn't a misspelling of `cp-1`.
    const help = /\d$/.test(name) ? advice() : suggest(name, [...groups.keys()]);
    return groups.get(name) ?? fail(`This cluster has no host or role \`${name}\`. ${help}`);
  });
  return [...new Set(hosts)];
}
