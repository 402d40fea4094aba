/**
 * `kubectl drain`: removes the pods from a node before maintenance.
 *
 * It first cordons the node (`cordon.ts`) so that no new pods are scheduled there. It then checks
 * each pod (`choose-pods.ts`). If any would be lost permanently or recreated on the node at once,
 * nothing is deleted unless a flag allows it. Finally it evicts the pods (`evict-pods.ts`) and
 * waits until they are gone, since only then is it safe to shut down the node.
 *
 * Source: kubectl pkg/cmd/drain/drain.go, pkg/drain
 */
import { parseLabelSelector, type Node } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { printChange, readDryRun, type DryRun } from '../../objects/change.ts';
import type { Client } from '../../client/client.ts';
import { Failure, severalFailures } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { choosePods } from './choose-pods.ts';
import { checkNodeArgs, cordonFlags, findNodes, setSchedulable } from './cordon.ts';
import { deleteOrEvictPods } from './evict-pods.ts';

export const drainFlags: readonly Flag[] = [
  ...cordonFlags,
  make.bool('delete-emptydir-data'),
  make.bool('disable-eviction'),
  make.bool('force'),
  make.bool('ignore-daemonsets'),
  make.count('chunk-size', '500'),
  make.count('grace-period', '-1'),
  make.count('skip-wait-for-delete-timeout', '0'),
  make.span('timeout', '0s'),
  make.text('pod-selector'),
];

/** Why draining a node failed: a plain error, or a list of errors like Go's `Aggregate`. */
type DrainError = Failure | readonly Failure[];

export function* drain(session: Session): Task<number | Failure> {
  const { process } = session;
  const wrong = checkNodeArgs(session, 'drain');
  if (wrong) return wrong;
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  if (typeof parseLabelSelector(session.text('pod-selector')) === 'string') {
    return new Failure('--pod-selector=<pod_selector> must be a valid label selector');
  }
  const nodes = yield* findNodes(session, client);
  if (nodes instanceof Failure) return nodes;
  yield* setSchedulable(session, client, nodes, 'cordon', dryRun);
  const pending = new Map<string, DrainError>();
  for (const node of nodes) {
    const name = node.metadata.name ?? '';
    const trouble = yield* drainNode(session, client, node, dryRun);
    if (trouble instanceof Failure || trouble.length > 0) {
      const why = `unable to drain node "${name}" due to error: ${textOf(trouble)}`;
      yield* process.warn(`error: ${why}, continuing command...\n`);
      pending.set(name, trouble);
    } else yield* printChange(session, node, 'drained', dryRun);
  }
  if (pending.size === 0) return 0;
  const names = [...pending.keys()].map((name) => ` ${name}\n`);
  yield* process.warn(`There are pending nodes to be drained:\n${names.join('')}`);
  return combineErrors([...pending.values()]);
}

/** @returns an empty list on success */
function* drainNode(
  session: Session,
  client: Client,
  { metadata }: Node,
  dryRun: DryRun,
): Task<DrainError> {
  const { process } = session;
  const name = metadata.name ?? '';
  const { errors, pods, warnings } = yield* choosePods(session, client, name);
  if (errors.length > 0) return errors;
  if (warnings.length > 0) yield* process.warn(`Warning: ${warnings.join('; ')}\n`);
  if (dryRun === 'client') {
    for (const { metadata: of } of pods) {
      yield* process.print(`evicting pod ${of.namespace}/${of.name} (dry run)\n`);
    }
    return [];
  }
  const trouble = yield* deleteOrEvictPods(session, client, pods, dryRun);
  if (!(trouble instanceof Failure) && trouble.length === 0) return [];
  const left = yield* choosePods(session, client, name);
  if (left.pods.length > 0) {
    const head = `There are pending pods in node "${name}" when an error occurred`;
    const names = left.pods.map(({ metadata: of }) => `pod/${of.name}\n`);
    yield* process.warn(`${head}: ${textOf(trouble)}\n${names.join('')}`);
  }
  if (left.errors.length > 0) {
    const head = 'Following errors occurred while getting the list of pods to delete:';
    yield* process.warn(`${head}\n${textOf(left.errors)}`);
  }
  return trouble;
}

/** Formats several errors as `[a, b]`. Source: apimachinery util/errors `aggregate.Error` */
function textOf(trouble: DrainError): string {
  if (trouble instanceof Failure) return trouble.text;
  const texts = [...new Set(trouble.map(({ text }) => text))];
  return texts.length === 1 ? texts[0]! : `[${texts.join(', ')}]`;
}

/**
 * Combines the errors from all nodes into the command's final error.
 *
 * Source: kubectl pkg/cmd/util/helpers.go `checkErr`
 */
function combineErrors(troubles: readonly DrainError[]): Failure {
  const [first] = troubles;
  if (troubles.length === 1 && first instanceof Failure) return first;
  const each = troubles.map((one) => (one instanceof Failure ? one : new Failure(textOf(one))));
  return severalFailures(troubles.length === 1 ? (first as readonly Failure[]) : each)!;
}
