/**
 * The playground: one lab for each topology, with no steps.
 *
 * A lab is opened by name alone, whether on a page, in a terminal or in a WebContainer. The name
 * therefore includes the topology, as in `playground/etcd-5`.
 */
import { PREVIOUS_VERSION } from '../../cluster/machine/index.ts';
import {
  etcdTopology,
  externalTopology,
  stackedTopology,
  virtualTopology,
  withEmptyHosts,
  withKubeadm,
  withCoreDns,
  withStorage,
  withVersion,
  zonedTopology,
  type TopologySpec,
} from '../../topology/spec.ts';
import type { Lesson } from '../lesson.ts';
import { choices, words } from './steps.ts';

const prebuilt = [
  ...[1, 2, 3, 5].map((machines) => stackedTopology(machines, 2)),
  virtualTopology(3, 2),
  externalTopology(3, 3, 2),
  zonedTopology(2),
  zonedTopology(3),
];

const topologies: readonly TopologySpec[] = [
  ...prebuilt.map(withKubeadm),
  {
    ...withKubeadm(withVersion(stackedTopology(3, 2), PREVIOUS_VERSION)),
    name: 'stacked-3-2-previous',
  },
  { ...withStorage(withKubeadm(zonedTopology(3, 6))), name: 'manifests', isForManifests: true },
  ...[stackedTopology(3, 2), externalTopology(3, 3, 2)].map(withEmptyHosts),
  ...[1, 2, 3, 4, 5].map((members) => etcdTopology(members)),
];

/** One lab for each entry of `choices`, in the same order. */
export const playgrounds: readonly Lesson[] = choices.map(({ id, profile, title }) => ({
  words: { ...words, id: `${words.id}/${id}`, title, profile },
  seed: id,
  topology: topologies.find(({ name }) => name === id)!,
  earlierRevisions: prebuilt
    .filter(({ name }) => name === id)
    .map((topology) => ({ seed: id, topology: withCoreDns(topology) })),
  checks: {},
  starts: {},
}));
