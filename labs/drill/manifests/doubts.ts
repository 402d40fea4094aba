/*
 * What the drill leaves out of a workload, although it could change the verdict. Each doubt has a
 * cause with a name, so that a team can allow the cause and still get a verdict on the rest.
 */
import type { PodTemplate } from '../../cluster/api/index.ts';
import { formatWorkload, type WorkloadName } from '../../designer/workloads.ts';
import { formatPlace, printable } from './documents.ts';
import { findHostData } from './host-paths.ts';
import { nameOf, type Entry, type Inventory } from './inventory.ts';
import { listClaims, listUndefinedClasses } from './storage-omissions.ts';
import { listInterceptions } from './webhooks.ts';

export interface Doubt {
  /** An object, or a part of a workload, such as `hostPath shop/web`. */
  readonly cause: WorkloadName;
  readonly why: string;
}

/** The labels and annotations that ask Istio, Linkerd, Vault and the like for a sidecar. */
const INJECTION = /^istio\.io\/rev$|^dapr\.io\/enabled$|[/-]inject(?:ion)?$/;
const SET_ASIDE = 'It was allowed, so the results hold only if it makes no difference.';

export function listDoubts(
  entry: Entry,
  template: PodTemplate,
  replicas: number,
  inventory: Inventory,
): Doubt[] {
  const name = nameOf(entry.object);
  const claims = listClaims(entry.object, template.spec, replicas, inventory);
  const volume = findHostData(name, template.spec, claims, inventory);
  const parts: Record<string, string | false | undefined> = {
    hostPath:
      volume !== undefined &&
      `It can write to the \`hostPath\` volume \`${printable(volume)}\`. Any data there is lost ` +
        'with the node, and a replacement starts without it. Keep data on network storage, use ' +
        '`emptyDir` for scratch files, or mount the volume `readOnly`.',
    sidecar:
      asksForSidecar(name, template, inventory) &&
      'It asks for an injected sidecar. The drill doesn’t know the sidecar’s requests, or ' +
        'whether pods can be created while the injector is down. Put the sidecar in its manifest.',
    readinessGates:
      Boolean(template.spec.readinessGates?.length) &&
      'Its readiness gates wait for a controller that the drill doesn’t run. If that fails too, ' +
        'a replacement never becomes ready. Drill that controller too, and leave out the gates.',
    duplicate:
      entry.replaced &&
      `It has different definitions at ${formatPlace(entry.replaced)} and ` +
        `${formatPlace(entry.place)}. Drill one environment at a time.`,
  };
  return [
    ...Object.entries(parts).flatMap(([kind, why]) =>
      why ? { cause: { ...name, kind }, why } : [],
    ),
    ...listUndefinedClasses(claims, inventory).map((one) => ({
      cause: { kind: 'StorageClass', namespace: '', name: one },
      why:
        `Its StorageClass \`${printable(one)}\` isn’t in the manifests, and may put all its ` +
        'volumes in one zone or on one node. Add the output of `kubectl get storageclass -o yaml`.',
    })),
    ...listInterceptions(name, template.metadata?.labels ?? {}, inventory),
  ];
}

/** Returns why a workload can't be judged, unless `--allow-unjudged` names it or every cause. */
export function explainDoubts(
  name: WorkloadName,
  doubts: readonly Doubt[],
  inventory: Inventory,
): string | undefined {
  if (inventory.isWaived(name)) {
    // Leaving it unjudged would also hide the findings that hold regardless.
    for (const { cause } of doubts) {
      const message = `These were allowed, so their results ignore \`${cause.kind}\``;
      inventory.warn(message, formatWorkload(name));
    }
    return undefined;
  }
  const open = doubts.filter(({ cause }) => !inventory.isWaived(cause));
  for (const { cause } of doubts.filter((doubt) => !open.includes(doubt))) {
    if (!inventory.isSkipped(cause)) inventory.skip(cause, SET_ASIDE);
  }
  if (open.length === 0) return undefined;
  const ids = open.map(({ cause }) => [cause.kind, cause.namespace, cause.name].filter(Boolean));
  const option = ids.map((id) => printable(id.join('/'))).join();
  const reasons = open.map(({ why }) => why).join(' ');
  if (!inventory.needsVerdict(name)) return reasons;
  return `${reasons} To accept the risk and test the rest, add \`--allow-unjudged ${option}\`.`;
}

function asksForSidecar(name: WorkloadName, template: PodTemplate, inventory: Inventory): boolean {
  const namespace = inventory.find('Namespace', '', name.namespace)?.object.metadata;
  const marks = [namespace, template.metadata].flatMap((metadata) =>
    Object.entries({ ...metadata?.labels, ...metadata?.annotations }),
  );
  return marks.some(([key, value]) => INJECTION.test(key) && !/^(?:false|disabled)$/.test(value));
}
