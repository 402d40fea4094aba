/* Source: cmd/kubeadm/app/phases/markcontrolplane */
import { nodeKind, type Taint } from '../../../cluster/api/index.ts';
import { isFailure } from '../../../cluster/client/rest/resource.ts';
import type { RestClient } from '../../../cluster/client/rest/rest.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { KubeadmError } from '../cli/command.ts';
import { resource, withRetry } from '../cluster/client.ts';
import type { NodeRegistration } from '../config/types.ts';

const ROLE = 'node-role.kubernetes.io/control-plane';
const LABELS = [ROLE, 'node.kubernetes.io/exclude-from-external-load-balancers'];
const DEFAULT_TAINTS: readonly Taint[] = [{ key: ROLE, effect: 'NoSchedule' }];

/** Waits for the kubelet to register the node, then labels and taints it. */
export function* markControlPlane(
  client: RestClient,
  { name, taints = DEFAULT_TAINTS }: NodeRegistration,
): Task<KubeadmError | undefined> {
  const lead = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`;
  yield* client.process.print(`${lead} labels: [${LABELS.join(' ')}]\n`);
  if (taints.length > 0) {
    yield* client.process.print(`${lead} taints [${taints.map(formatTaint).join(' ')}]\n`);
  }
  const nodes = resource(client, nodeKind);
  const result = yield* withRetry(client, function* () {
    const node = yield* nodes.get(name);
    if (isFailure(node)) return node;
    const others = (node.spec?.taints ?? []).filter(
      (old) => !taints.some(({ key, effect }) => key === old.key && effect === old.effect),
    );
    const labels = Object.fromEntries(LABELS.map((label) => [label, '']));
    const metadata = { labels, resourceVersion: node.metadata.resourceVersion };
    return yield* nodes.patch(name, { metadata, spec: { taints: [...taints, ...others] } });
  });
  return result instanceof KubeadmError ? result : undefined;
}

export function formatTaint({ key, value, effect }: Taint): string {
  return `${key}${value ? `=${value}` : ''}:${effect}`;
}
