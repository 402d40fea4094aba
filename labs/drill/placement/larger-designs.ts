/* The designs to try when room runs out, so that the advice names one that has been tested. */
import { milliValueOf, type Node } from '../../cluster/api/index.ts';
import { hostsOf, resize, type Design, type Host } from '../../designer/design.ts';
import { withWorkers } from '../../designer/suggestions.ts';
import { SIZE_LIMITS } from '../../lessons/playground/cluster-name.ts';
import type { Group, Model } from './model.ts';

const GIB = 1_073_741_824;

/** More workers first, and then larger ones. */
export function* generateLargerModels(model: Model): Generator<Model> {
  if (model.design.workers === 0) return;
  const isZoned = hostsOf(model.design, 'worker').every(({ zone }) => zone !== undefined);
  const base = withWorkers(model.design, 2, isZoned);
  for (const factor of [1, 2, 4]) {
    const workerCpus = Math.min(base.workerCpus * factor, SIZE_LIMITS.workerCpus[1]);
    const workerMemory = Math.min(base.workerMemory * factor, SIZE_LIMITS.workerMemory[1]);
    for (let { workers } = base; workers <= SIZE_LIMITS.workers[1]; workers++) {
      const design = resize(base, { workers, workerCpus, workerMemory });
      if (JSON.stringify(design) !== JSON.stringify(model.design)) yield remodel(model, design);
    }
  }
}

function remodel(model: Model, design: Design): Model {
  const workers = hostsOf(design, 'worker');
  const others = model.nodes.filter((node) => !workers.some(({ name }) => isNamed(node, name)));
  const added = workers.slice(model.design.workers);
  return {
    ...model,
    design,
    nodes: [...others, ...workers.map((host) => makeWorker(model, design, host))],
    groups: model.groups.map((one) => (one.workload.kind === 'DaemonSet' ? grow(one, added) : one)),
  };
}

function isNamed({ metadata }: Node, name: string): boolean {
  return metadata.name === name;
}

function makeWorker({ design: old, nodes }: Model, design: Design, { name, zone }: Host): Node {
  const node = structuredClone(nodes.find((one) => isNamed(one, 'worker-1'))!);
  const [labels, allocatable] = [node.metadata.labels!, node.status!.allocatable!];
  const add = (resource: string, amount: number): void => {
    allocatable[resource] = String(milliValueOf(allocatable[resource]!) / 1_000 + amount);
  };
  node.metadata.name = name;
  labels['kubernetes.io/hostname'] = name;
  if (zone === undefined) delete labels['topology.kubernetes.io/zone'];
  else labels['topology.kubernetes.io/zone'] = zone;
  add('cpu', design.workerCpus - old.workerCpus);
  add('memory', (design.workerMemory - old.workerMemory) * GIB);
  return node;
}

/** Gives each new worker a pod of the DaemonSet. */
function grow(group: Group, added: readonly Host[]): Group {
  const replica = group.replicas.find(({ pod }) => pod.spec.nodeName?.startsWith('worker'));
  if (replica === undefined) return group;
  const copies = added.map(({ name: nodeName }) => ({
    ...replica,
    pod: { ...replica.pod, spec: { ...replica.pod.spec, nodeName } },
  }));
  return { ...group, replicas: [...group.replicas, ...copies] };
}
