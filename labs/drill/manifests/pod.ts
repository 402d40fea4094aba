/* Reduces a pod's spec to what decides its placement, its eviction and how soon it's ready. */
import {
  asSelector,
  matchesLabels,
  type Affinity,
  type Container,
  type PodSpec,
  type Probe,
} from '../../cluster/api/index.ts';
import { rulesOf } from './pod-rules.ts';

/** The lab doesn't have this image, so it runs as a placeholder. */
export const IMAGE = 'registry.example.com/app';

/** Each namespace's labels, by name. */
export type Namespaces = ReadonlyMap<string, Readonly<Record<string, string>>>;

/** Copies the named fields, except those that are absent or empty. */
export function pick<T extends object, K extends keyof T>(from: T, ...keys: K[]): Pick<T, K> {
  const isEmpty = (value: unknown): boolean =>
    value === undefined || (typeof value === 'object' && Object.keys(value ?? {}).length === 0);
  const kept = keys.filter((key) => !isEmpty(from[key]));
  return Object.fromEntries(kept.map((key) => [key, from[key]])) as Pick<T, K>;
}

export function reducePod(spec: PodSpec, namespaces: Namespaces): PodSpec {
  const reduce = (container: Container): Container => reduceContainer(container, spec);
  const reduced = {
    affinity: resolveNamespaces(spec.affinity ?? {}, namespaces),
    containers: spec.containers.map(reduce),
    initContainers: (spec.initContainers ?? []).map(reduce),
    volumes: (spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim: claim }) =>
      claim ? [{ name, persistentVolumeClaim: pick(claim, 'claimName') }] : [],
    ),
  };
  return {
    ...pick(spec, 'nodeName', 'nodeSelector', 'tolerations', 'topologySpreadConstraints'),
    ...pick(spec, 'priorityClassName', 'hostNetwork', 'terminationGracePeriodSeconds'),
    ...pick(reduced, 'affinity', 'containers', 'initContainers', 'volumes'),
  };
}

function reduceContainer(container: Container, { hostNetwork }: PodSpec): Container {
  const reduced = {
    // With the host's network, every container port is also a host port.
    ports: (container.ports ?? [])
      .filter(({ hostPort }) => hostNetwork || hostPort)
      .map((port) => pick(port, 'containerPort', 'hostPort', 'hostIP', 'protocol')),
    resources: pick(container.resources ?? {}, 'requests', 'limits'),
    startupProbe: reduceProbe(container.startupProbe),
    readinessProbe: reduceProbe(container.readinessProbe),
  };
  const isSidecar = container.restartPolicy === 'Always';
  return {
    name: container.name,
    image: IMAGE,
    ...(isSidecar && { restartPolicy: 'Always' }),
    ...pick(reduced, 'ports', 'resources', 'startupProbe', 'readinessProbe'),
  };
}

/** A placeholder passes every probe, so only one that delays readiness is worth simulating. */
function reduceProbe(probe: Probe = {}): Probe {
  const { initialDelaySeconds = 0, successThreshold = 1 } = probe;
  if (initialDelaySeconds === 0 && successThreshold <= 1) return {};
  const timing = pick(probe, 'initialDelaySeconds', 'periodSeconds', 'successThreshold');
  return { exec: { command: ['true'] }, ...timing };
}

/** The lab's scheduler ignores `namespaceSelector`, so this lists the selected namespaces. */
function resolveNamespaces(affinity: Affinity, namespaces: Namespaces): Affinity {
  const resolved = structuredClone(affinity);
  for (const { term } of rulesOf({ affinity: resolved })) {
    if (term.namespaceSelector === undefined) continue;
    const selector = asSelector(term.namespaceSelector);
    const selected = [...namespaces].filter(([, labels]) => matchesLabels(selector, labels));
    const names = new Set([...(term.namespaces ?? []), ...selected.map(([name]) => name)]);
    // An empty list would mean the pod's own namespace.
    term.namespaces = names.size > 0 ? [...names] : ['no-such-namespace'];
    delete term.namespaceSelector;
  }
  return resolved;
}
