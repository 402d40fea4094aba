import type { Scene, WhyQuery } from '../../../labs/host/protocol/protocol.ts';
import { componentsOf, findHost } from '../../../labs/observers/account/components.ts';
import type { Target } from '../../diagram/target.ts';
import { WHOLE_CLUSTER, type WhyTopic } from '../session/why-state.ts';
import { componentStatus } from './details/details.ts';
import { detailsOf, titleOf } from './details/index.ts';

/** The kinds that the lab has rules for. A custom resource's health is up to its operator. */
const KINDS = /^(Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job|PersistentVolumeClaim)$/;

/** What *Why?* asks about a part of the diagram. The cluster stands in for one without rules. */
export function topicOfTarget(scene: Scene, target: Target): WhyTopic {
  const query = queryOf(scene, target);
  return query ? { name: titleOf(target), query } : WHOLE_CLUSTER;
}

function queryOf(scene: Scene, target: Target): WhyQuery | undefined {
  const isBad = detailsOf(scene, target)?.status.isBad === true;
  switch (target.type) {
    case 'host':
      return isBad ? { subject: target.host } : askInside(scene, target);
    case 'component':
      return { subject: `${target.host}/${target.name}` };
    case 'rules':
      return { subject: `${target.node}/kube-proxy` };
    case 'pod':
      return { subject: `pod/${target.name}`, namespace: target.namespace };
    case 'service':
    case 'endpoints':
      return { subject: `service/${target.name}`, namespace: target.namespace };
    case 'workload':
    case 'storage': {
      const { kind, name, namespace } = target;
      return KINDS.test(kind) ? { subject: `${kind}/${name}`, namespace } : undefined;
    }
    default:
      return undefined;
  }
}

/** A node can be Ready with a full disk or a stopped component. */
function askInside(scene: Scene, { host }: { readonly host: string }): WhyQuery {
  const node = scene.cluster?.nodes.find(({ name }) => name === host);
  if (node?.isCordoned || node?.conditions.length || findHost(scene, host)?.disk?.isFull)
    return { subject: host };
  const failing = componentsOf(scene).filter(
    (one) => one.host === host && componentStatus(scene, one).isBad,
  );
  const first = failing.find(({ status }) => status !== 'running') ?? failing[0];
  return { subject: first ? `${host}/${first.name}` : host };
}
