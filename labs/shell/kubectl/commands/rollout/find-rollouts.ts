import type {
  DaemonSet,
  Deployment,
  KubeObject,
  StatefulSet,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { usageFailure } from '../../objects/change.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { fetchObjects } from '../get/get.ts';
import { readManifests } from '../../objects/manifest.ts';
import type { Session } from '../../client/session.ts';
import { readTargets, targetPath } from '../../objects/target.ts';

/** A workload that keeps revisions and rolls out changes. */
export type Rollout = Deployment | DaemonSet | StatefulSet;

/** A workload named on the command line, with its API path. */
export interface RolloutTarget {
  readonly object: Rollout;
  readonly path: string;
}

/**
 * Fetches the workloads from the arguments or `-f`. Fails if any object doesn't support rollouts.
 */
export function* findRollouts(
  session: Session,
  client: Client,
  verb: string,
): Task<readonly RolloutTarget[] | Failure> {
  const { args } = session;
  if (args.length === 0 && session.list('filename').length === 0) {
    return usageFailure(`rollout ${verb}`, 'required resource not specified');
  }
  const targets =
    args.length > 0 ? yield* readTargets(session, args) : yield* readManifests(session, 'get');
  if (targets instanceof Failure) return targets;
  const named: RolloutTarget[] = [];
  for (const target of targets) {
    const found = yield* fetchObjects(session, client, target);
    if (found instanceof Failure) return found;
    for (const object of found) {
      const { name, namespace = '' } = object.metadata;
      if (!isRollout(object))
        return new Failure(describeUnsupportedKind(object, target.resource, verb));
      named.push({ object, path: targetPath({ ...target, name, namespace }) });
    }
  }
  return named;
}

export function isDeployment(object: KubeObject): object is Deployment {
  return object.kind === 'Deployment';
}

function isRollout(object: KubeObject): object is Rollout {
  return isDeployment(object) || object.kind === 'DaemonSet' || object.kind === 'StatefulSet';
}

const missing: Readonly<Record<string, string>> = {
  status: 'status viewer',
  history: 'history viewer',
  undo: 'rollbacker',
};

/** Source: kubectl pkg/polymorphichelpers */
function describeUnsupportedKind(
  { kind, metadata }: KubeObject,
  resource: { readonly name: string; readonly group: string },
  verb: string,
): string {
  const suffix = resource.group === '' ? '' : `.${resource.group}`;
  const what = missing[verb];
  if (what === undefined) return describeUnsupportedAction(resource.name + suffix, metadata, verb);
  const of = kind + suffix;
  return `no ${what} has been implemented for ${verb === 'status' ? of : JSON.stringify(of)}`;
}

/** For example, `pods "web" restarting is not supported`. */
export function describeUnsupportedAction(
  resource: string,
  { name }: KubeObject['metadata'],
  verb: string,
): string {
  const doing = { pause: 'pausing', resume: 'resuming' }[verb] ?? `${verb}ing`;
  return `${resource} ${JSON.stringify(name)} ${doing} is not supported`;
}
