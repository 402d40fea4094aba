import type { Node } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { printChange, readDryRun, usageFailure, type DryRun } from '../../objects/change.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { dryRunFlag, make, type Flag } from '../../cli/flags.ts';
import { fetchObjects } from '../get/get.ts';
import type { Session } from '../../client/session.ts';
import { readTargets } from '../../objects/target.ts';

export const cordonFlags: readonly Flag[] = [dryRunFlag, make.text('selector', '', 'l')];

export function cordon(session: Session): Task<number | Failure> {
  return changeNodes(session, 'cordon');
}

export function uncordon(session: Session): Task<number | Failure> {
  return changeNodes(session, 'uncordon');
}

function* changeNodes(session: Session, verb: 'cordon' | 'uncordon'): Task<number | Failure> {
  const wrong = checkNodeArgs(session, verb);
  if (wrong) return wrong;
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const nodes = yield* findNodes(session, client);
  if (nodes instanceof Failure) return nodes;
  yield* setSchedulable(session, client, nodes, verb, dryRun);
  return 0;
}

/** Requires either node names or `--selector`, but not both. */
export function checkNodeArgs(session: Session, command: string): Failure | undefined {
  const { args } = session;
  if (args.length === 0 && !session.isGiven('selector')) {
    return usageFailure(command, `USAGE: ${command} NODE [flags]`);
  }
  if (args.length === 0 || session.text('selector') === '') return undefined;
  const why = 'error: cannot specify both a node name and a --selector option';
  return usageFailure(command, why);
}

/** Fails if a named object doesn't exist or isn't a Node. */
export function* findNodes(session: Session, client: Client): Task<readonly Node[] | Failure> {
  const named = session.args.map((arg) => (arg.includes('/') ? arg : `nodes/${arg}`));
  const targets = yield* readTargets(session, named.length > 0 ? named : ['nodes']);
  if (targets instanceof Failure) return targets;
  const nodes: Node[] = [];
  for (const target of targets) {
    const found = yield* fetchObjects(session, client, target);
    if (found instanceof Failure) return found;
    const { group, name, version } = target.resource;
    if (name !== 'nodes') {
      const what = JSON.stringify(`${group}/${version}, Resource=${name}`);
      return new Failure(`error: expected resource of type node, got ${what}`);
    }
    nodes.push(...(found as Node[]));
  }
  return nodes;
}

/** Source: kubectl pkg/cmd/drain/drain.go `RunCordonOrUncordon` */
export function* setSchedulable(
  session: Session,
  client: Client,
  nodes: readonly Node[],
  verb: 'cordon' | 'uncordon',
  dryRun: DryRun,
): Task<void> {
  const unschedulable = verb === 'cordon';
  for (const node of nodes) {
    const { name } = node.metadata;
    const isAlready = (node.spec?.unschedulable ?? false) === unschedulable;
    if (!isAlready && dryRun !== 'client') {
      const answer = yield* client.call('PATCH', `/api/v1/nodes/${name}`, {
        body: { spec: { unschedulable: unschedulable ? true : null } },
        contentType: 'application/strategic-merge-patch+json',
        ...(dryRun === 'server' && { query: { dryRun: 'All' } }),
      });
      if (answer instanceof Failure) {
        yield* session.process.warn(`error: unable to ${verb} node "${name}": ${answer.text}\n`);
        continue;
      }
    }
    yield* printChange(session, node, `${isAlready ? 'already ' : ''}${verb}ed`, dryRun);
  }
}
