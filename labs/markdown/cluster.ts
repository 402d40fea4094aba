/* The frontmatter's `cluster`: a playground's name, or the size and layout of a cluster. */
import { KUBERNETES_VERSIONS } from '../cluster/machine/index.ts';
import { playgrounds } from '../lessons/playground/lesson.ts';
import {
  externalTopology,
  machinesOf,
  stackedTopology,
  virtualTopology,
  withKubeadm,
  withSpareHosts,
  withVersion,
  withZones,
  type TopologySpec,
} from '../topology/spec.ts';
import { suggest } from './near-miss.ts';
import type { Field } from './yaml-fields.ts';

export const CLUSTER_KEYS = [
  ...['etcd', 'controlPlanes', 'etcdMembers', 'workers'],
  ...['zones', 'loadBalancers', 'spareHosts', 'version'],
];
const DEFAULT_CLUSTER = 'stacked-3-2';
const ZONES_MAX = 3;

const named = new Map(playgrounds.map(({ topology }) => [topology.name, topology]));

export function readCluster(cluster: Field | undefined): TopologySpec {
  if (cluster === undefined) return named.get(DEFAULT_CLUSTER)!;
  if (cluster.isEmpty) cluster.fail('`cluster` is empty. Indent its settings below it.');
  if (cluster.isText) return named.get(cluster.oneOf([...named.keys()]))!;
  const fields = cluster.fields();
  for (const [key, field] of fields) {
    if (CLUSTER_KEYS.includes(key)) continue;
    field.fail(`\`cluster\` has no setting \`${key}\`. ${suggest(key, CLUSTER_KEYS)}`);
  }
  const spareHosts = fields.get('spareHosts')?.wholeNumber(0, 3) ?? 0;
  const hosts = withSpareHosts(readHosts(fields), spareHosts);
  const topology = readVersion(readZones(hosts, fields.get('zones')), fields.get('version'));
  return { ...withKubeadm(topology), isForManifests: true };
}

function readHosts(fields: ReadonlyMap<string, Field>): TopologySpec {
  const isExternal = fields.get('etcd')?.oneOf(['stacked', 'external']) === 'external';
  const controlPlanes = fields.get('controlPlanes')?.wholeNumber(1, 7) ?? 3;
  const workers = fields.get('workers')?.wholeNumber(0, 9) ?? 2;
  const hasPair = fields.get('loadBalancers')?.wholeNumber(1, 2) === 2;
  const stacked = (hasPair ? virtualTopology : stackedTopology)(controlPlanes, workers);
  const etcdMembers = fields.get('etcdMembers');
  const members = etcdMembers?.wholeNumber(1, 7);
  if (!isExternal) {
    if (members === undefined || members === controlPlanes) return stacked;
    etcdMembers!.fail(
      'Stacked etcd has one member on each control plane node. Add `etcd: external`, or set ' +
        '`controlPlanes` instead.',
    );
  }
  const external = externalTopology(members ?? 3, controlPlanes, workers);
  const machines = [...stacked.machines, ...machinesOf(external, 'etcd')];
  return { ...stacked, name: external.name + (hasPair ? '-vip' : ''), machines };
}

function readZones(topology: TopologySpec, zones: Field | undefined): TopologySpec {
  if (zones === undefined) return topology;
  if (!zones.isMap) return withZones(topology, zones.wholeNumber(1, ZONES_MAX));
  if (zones.fields().size > ZONES_MAX) zones.fail(`A cluster has at most ${ZONES_MAX} zones.`);
  const hosts = topology.machines.flatMap(({ name, role }) => (role === 'workstation' ? [] : name));
  const zoneOf = new Map<string, string>();
  for (const [zone, members] of zones.fields()) {
    // The name becomes the value of the node's topology.kubernetes.io/zone label.
    if (!/^[a-z\d](?:[\w.-]{0,61}[a-z\d])?$/i.test(zone)) {
      members.fail(`\`${zone}\` isn’t a valid zone name. Use letters, digits and hyphens.`);
    }
    for (const item of members.items()) {
      const host = item.oneOf(hosts);
      if (zoneOf.has(host)) item.fail(`${host} is already in ${zoneOf.get(host)}.`);
      zoneOf.set(host, zone);
    }
  }
  const machines = topology.machines.map((machine) => {
    const zone = zoneOf.get(machine.name);
    return zone === undefined ? machine : { ...machine, zone };
  });
  return { ...topology, machines };
}

function readVersion(topology: TopologySpec, field: Field | undefined): TopologySpec {
  if (field === undefined) return topology;
  const wanted = `v${field.text().replace(/^v/, '')}`;
  const version = KUBERNETES_VERSIONS.find(
    (known) => known === wanted || known.replace(/\.\d+$/, '') === wanted,
  );
  if (version !== undefined) return withVersion(topology, version);
  return field.fail(`The lab has Kubernetes ${KUBERNETES_VERSIONS.join(' and ')}, not ${wanted}.`);
}
