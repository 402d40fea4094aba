import type { ClusterState } from '../../labs/host/protocol/protocol.ts';

const DEPLOY = 'kubectl create deployment shop --image=nginx --replicas=3';
const EXPOSE = 'kubectl create service nodeport shop --tcp=80 --node-port=30080';

const isShop = ({ name, namespace }: Record<'name' | 'namespace', string>): boolean =>
  name === 'shop' && namespace === 'default';

/**
 * The command that deploys the shop, unless it exists or there's no Kubernetes to run it. It's one
 * line, so that one Undo takes it back.
 */
export function shopCommand(cluster: ClusterState | undefined): string | undefined {
  if (!cluster || cluster.nodes.length === 0 || cluster.workloads.some(isShop)) return undefined;
  return cluster.services.some(isShop) ? DEPLOY : `${DEPLOY} && ${EXPOSE}`;
}
