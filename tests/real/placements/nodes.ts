/* Copies the nodes and system pods from a drill's cluster, where CoreDNS moves with the design. */
import '../../../labs/host/modules/preload.ts';
import { runPreloaded } from '../../../labs/cluster/kernel/index.ts';
import { hostsOf, type Design, type Host } from '../../../labs/designer/design.ts';
import { DrillCluster } from '../../../labs/drill/drill-cluster.ts';
import { parts } from '../../../labs/host/parts.ts';
import { objectsAt } from '../../../labs/observers/objects.ts';
import type { ApiObject } from './api.ts';

const systems = new Map<string, ApiObject[]>();

type Listed = ApiObject<
  {
    taints?: object[];
    nodeName?: string;
    priorityClassName?: string;
    containers?: { name: string; image: string; resources?: object }[];
  },
  { capacity?: object; allocatable?: object }
>;

/** @param target a node or a zone */
export function nodesOf(design: Design, target: string): Host[] {
  return [...hostsOf(design, 'control-plane'), ...hostsOf(design, 'worker')].filter(
    ({ name, zone }) => name === target || zone === target,
  );
}

export function taintsOf({ role }: Host): object[] {
  return role === 'worker'
    ? []
    : [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }];
}

/** The Nodes, then the system pods. Even one without requests counts in the scheduler's scores. */
export async function readSystem(design: Design): Promise<ApiObject[]> {
  const key = JSON.stringify(design);
  if (!systems.has(key)) systems.set(key, await simulate(design));
  return systems.get(key)!;
}

async function simulate(design: Design): Promise<ApiObject[]> {
  const profile = await parts.profile('kubernetes');
  const { cluster } = runPreloaded(DrillCluster.start(design, undefined, profile));
  return ['minions', 'pods'].flatMap((resource) =>
    (objectsAt(cluster, `/registry/${resource}/`) as Listed[]).map(reduce),
  );
}

function reduce({ apiVersion, kind, metadata, spec = {}, status = {} }: Listed): ApiObject {
  const { namespace, labels = {} } = metadata;
  const common = {
    apiVersion,
    kind,
    metadata: { name: metadata.name, labels, ...(namespace && { namespace }) },
  };
  const { taints, nodeName, priorityClassName } = spec;
  if (kind === 'Node') {
    const { capacity, allocatable } = status;
    return { ...common, spec: { taints }, status: { capacity, allocatable } };
  }
  const containers = spec.containers!.map(({ name, image, resources }) => ({
    name,
    image,
    resources,
  }));
  return { ...common, spec: { nodeName, priorityClassName, containers } };
}
