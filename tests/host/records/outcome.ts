// What a replayed lab must have besides its exit statuses: its steps, versions and objects.
import { etcdReleaseOf } from '../../../labs/cluster/client/etcd/index.ts';
import { BINARY_HEADER } from '../../../labs/cluster/machine/packages.ts';
import type { Session } from '../../../labs/host/session.ts';
import { fieldOf } from '../../../labs/lessons/kit/starts/specs.ts';
import { newestMember, objectAt, parseObject } from '../../../labs/observers/objects.ts';
import type { ObjectSnapshot } from '../../../labs/observers/scene-shape.ts';
import type { Cluster } from '../../../labs/topology/cluster.ts';

/** Each list is one string, so that the stored files stay short. */
export interface Outcome {
  readonly steps: string;
  /** The state of an incident's check. */
  readonly verdict?: string;
  /** The cluster's etcd release, and the versions on each group of like hosts. */
  readonly versions: Readonly<Record<string, string>>;
  /** By resource, such as `deployments`. An etcd lab's keys are among its sample's `answers`. */
  readonly objects: Readonly<Record<string, string>>;
}

/** Resources whose names or lifetimes depend on timing, and the simulator's own bookkeeping. */
const TRANSIENT = new Set(
  `certificatesigningrequests controllerrevisions endpoints endpointslices events ipaddresses
  lab.quorate leases masterleases ranges replicasets services/endpoints`.split(/\s+/),
);

/** What every cluster gets from Kubernetes or kubeadm. A correction may add to these. */
const BUILT_IN = new RegExp(
  [
    '^(?:apiregistration\\.k8s\\.io|flowschemas|prioritylevelconfigurations|servicecidrs)/',
    '^(?:clusterroles|clusterrolebindings|priorityclasses)/(?:system[:-]|kubeadm:)',
    '^clusterrole\\w+/(?:admin|cluster-admin|edit|view)$',
    '^(?:configmaps|pods|rolebindings|roles|secrets|serviceaccounts)/kube-',
    '^configmaps/.*/kube-root-ca\\.crt$',
    '^serviceaccounts/.*/default$',
  ].join('|'),
);

export function observeOutcome(session: Session): Outcome {
  const passed = session.checkSteps().filter(({ state }) => state === 'passed');
  return {
    steps: passed.map(({ id }) => id).join(' '),
    ...(session.incident && { verdict: session.incident.check.state.state }),
    versions: observeVersions(session.cluster),
    objects: observeObjects(session.cluster),
  };
}

function observeVersions(cluster: Cluster): Outcome['versions'] {
  const hostsByVersions = new Map([[etcdReleaseOf(cluster).version, 'etcd']]);
  for (const [name, { files }] of cluster.machines) {
    const binary = (program: string): string | undefined =>
      files.read(`/usr/bin/${program}`)?.slice(BINARY_HEADER.length).trim();
    const image = (pod: string): string | undefined =>
      /image: .*:(\S+)/.exec(files.read(`/etc/kubernetes/manifests/${pod}.yaml`) ?? '')?.[1];
    const node = objectAt(cluster, `/registry/minions/${name}`);
    const found = Object.entries({
      kubeadm: binary('kubeadm'),
      kubelet: binary('kubelet'),
      node: node && (fieldOf(node, 'status.nodeInfo.kubeletVersion') as string | undefined),
      apiserver: image('kube-apiserver'),
      etcd: image('etcd'),
    }).flatMap(([what, version]) => (version ? `${what} ${version}` : []));
    if (found.length === 0) continue;
    const text = found.join(', ');
    hostsByVersions.set(text, `${hostsByVersions.get(text) ?? ''} ${name}`.trim());
  }
  return Object.fromEntries([...hostsByVersions].map(([text, hosts]) => [hosts, text]));
}

function observeObjects(cluster: Cluster): Outcome['objects'] {
  const lists = new Map<string, string[]>();
  for (const { key, value } of newestMember(cluster)?.under('/registry/') ?? []) {
    const [, resource = '', name = ''] = /^\/registry\/((?:services\/)?[^/]+)\/?(.*)/.exec(key)!;
    if (TRANSIENT.has(resource)) continue;
    if (BUILT_IN.test(`${resource}/${name}`)) continue;
    const object = parseObject(value);
    // The number of a controller's pods and Jobs depends on the moment.
    if (['jobs', 'pods'].includes(resource) && object?.metadata.ownerReferences) continue;
    const details = object ? describeSpec(object as ObjectSnapshot) : [];
    const entry = [name.replace(/^default\//, '').replace(/pvc-[\w-]{36}/, 'pvc-UID'), ...details];
    lists.set(resource, [...(lists.get(resource) ?? []), entry.join(' ')]);
  }
  return Object.fromEntries(
    [...lists].map(([resource, list]) => [resource, list.sort().join(', ')]),
  );
}

/** A workload's replicas and image. */
function describeSpec(object: ObjectSnapshot): string[] {
  const replicas = fieldOf(object, 'spec.replicas') as number | undefined;
  const image = fieldOf(object, 'spec.template.spec.containers.0.image') as string | undefined;
  return [
    ...(replicas === undefined ? [] : [`x${replicas}`]),
    ...(image === undefined ? [] : [image.split('/').at(-1)!]),
  ];
}
