/* The frontmatter's `cluster`: a playground's name, or the size and layout of a cluster. */
import { defaultSettings } from '../cluster/kernel/index.ts';
import { NAME_RULE, SIZE_LIMITS, type ClusterSize } from '../lessons/playground/cluster-name.ts';
import { findPlayground, playgrounds, sizedTopology } from '../lessons/playground/lesson.ts';
import {
  withKubeadm,
  withSpareHosts,
  withStorage,
  withVersion,
  withZones,
  type TopologySpec,
} from '../topology/spec.ts';
import { collectMistakes } from './mistakes.ts';
import { suggest } from '../shell/near-miss.ts';
import { looksLikePin, PIN_KEY } from './pinned-generation.ts';
import type { Field } from './yaml-fields.ts';

export const CLUSTER_KEYS = [
  ...['etcd', 'controlPlanes', 'etcdMembers', 'workers'],
  ...['zones', 'loadBalancers', 'spareHosts', 'version'],
];
/** Left out of `CLUSTER_KEYS`, because released files may use these at the top level. */
const LATER_KEYS = ['workerCpus', 'workerMemory', 'storage'];
const DEFAULT_CLUSTER = 'stacked-3-2';
const SPARE_HOSTS_MAX = 3;
const [, ZONES_MAX] = SIZE_LIMITS.zones;

export function readCluster(cluster: Field | undefined): TopologySpec {
  if (cluster === undefined) return findPlayground(`playground/${DEFAULT_CLUSTER}`)!.topology;
  if (cluster.isEmpty) cluster.fail('`cluster` is empty. Indent its settings below it.');
  if (cluster.isText) return readName(cluster);
  const fields = cluster.fields();
  refuseBadSettings(fields);
  const spareHosts = fields.get('spareHosts')?.wholeNumber(0, SPARE_HOSTS_MAX) ?? 0;
  const hosts = readWorkerSize(withSpareHosts(sizedTopology(readSize(fields)), spareHosts), fields);
  const topology = readVersion(readZones(hosts, fields.get('zones')), fields.get('version'));
  const hasStorage = fields.get('storage')?.oneOf(['true', 'false']) === 'true';
  return { ...withKubeadm(hasStorage ? withStorage(topology) : topology), isForManifests: true };
}

/** Checks each setting by itself first, so that one mistake doesn't hide the next. */
function refuseBadSettings(fields: ReadonlyMap<string, Field>): void {
  const keys = [...CLUSTER_KEYS, ...LATER_KEYS];
  const check = (key: string, field: Field): unknown => {
    if (key === PIN_KEY || looksLikePin(field))
      field.fail(
        `Write \`${PIN_KEY}\` on a line of its own outside \`cluster\`, without indentation.`,
      );
    if (!keys.includes(key))
      field.fail(`\`cluster\` has no setting \`${key}\`. ${suggest(key, keys)}`);
    if (key === 'etcd') return field.oneOf(['stacked', 'external']);
    if (key === 'storage') return field.oneOf(['true', 'false']);
    if (key === 'spareHosts') return field.wholeNumber(0, SPARE_HOSTS_MAX);
    if (key === 'version') return readVersion(readCluster(undefined), field);
    const [min, max] = SIZE_LIMITS[key as keyof typeof SIZE_LIMITS];
    return (key === 'zones' && field.isMap) || field.wholeNumber(min, max);
  };
  collectMistakes((mistakes) => {
    for (const [key, field] of fields) mistakes.attempt(() => check(key, field));
  });
}

function readWorkerSize(topology: TopologySpec, fields: ReadonlyMap<string, Field>): TopologySpec {
  if (!fields.has('workerCpus') && !fields.has('workerMemory')) return topology;
  const read = (key: 'workerCpus' | 'workerMemory'): number => {
    const [min, max] = SIZE_LIMITS[key];
    return fields.get(key)?.wholeNumber(min, max) ?? min;
  };
  const size = { cpus: read('workerCpus'), memoryGiB: read('workerMemory') };
  const machines = topology.machines.map((one) => (one.role === 'worker' ? { ...one, size } : one));
  return { ...topology, machines };
}

function readName(cluster: Field): TopologySpec {
  const name = cluster.text();
  const playground = findPlayground(`playground/${name}`);
  if (playground) return playground.topology;
  // The nearest listed name to `stacked-8-2` is a different size, not a correction.
  const listed = playgrounds.map(({ topology }) => topology.name);
  const advice = /^(stacked|external)-\d/.test(name) ? '' : `${suggest(name, listed)} `;
  return cluster.fail(`\`cluster\` can’t be \`${name}\`. ${advice}${NAME_RULE}`);
}

/** Leaves out the zones, since they may be listed host by host. */
function readSize(fields: ReadonlyMap<string, Field>): ClusterSize {
  const read = (key: keyof ClusterSize): number | undefined => {
    const [min, max] = SIZE_LIMITS[key];
    return fields.get(key)?.wholeNumber(min, max);
  };
  const isExternal = fields.get('etcd')?.oneOf(['stacked', 'external']) === 'external';
  const controlPlanes = read('controlPlanes') ?? 3;
  const workers = read('workers') ?? 2;
  const loadBalancers = read('loadBalancers') ?? 1;
  const members = read('etcdMembers');
  if (!isExternal && members !== undefined && members !== controlPlanes) {
    const field = fields.get('etcdMembers')!;
    field.fail(
      'Stacked etcd has one member on each control plane node. Add `etcd: external`, or set ' +
        '`controlPlanes` instead.',
    );
  }
  const etcdMembers = isExternal ? (members ?? 3) : undefined;
  return { controlPlanes, workers, etcdMembers, loadBalancers, zones: undefined };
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
  const { kubernetes } = defaultSettings;
  const version = kubernetes.find(
    (known) => known === wanted || known.replace(/\.\d+$/, '') === wanted,
  );
  if (version !== undefined) return withVersion(topology, version);
  return field.fail(`The lab has Kubernetes ${kubernetes.join(' and ')}, not ${wanted}.`);
}
