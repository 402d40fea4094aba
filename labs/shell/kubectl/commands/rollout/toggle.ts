import { formatRfc3339, type Task } from '../../../../cluster/kernel/index.ts';
import { printChange } from '../../objects/change.ts';
import { Failure, joinFailures } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import {
  describeUnsupportedAction,
  findRollouts,
  isDeployment,
  type Rollout,
} from './find-rollouts.ts';

const RESTARTED = 'kubectl.kubernetes.io/restartedAt';

export const pause = (session: Session): Task<number | Failure> =>
  change(session, 'pause', 'paused', (rollout) => {
    if (!isDeployment(rollout)) return undefined;
    return rollout.spec.paused ? 'is already paused' : { spec: { paused: true } };
  });

export const resume = (session: Session): Task<number | Failure> =>
  change(session, 'resume', 'resumed', (rollout) => {
    if (!isDeployment(rollout)) return undefined;
    return rollout.spec.paused ? { spec: { paused: null } } : 'is not paused';
  });

/** Triggers a rollout by setting a timestamp annotation on the pod template. */
export const restart = (session: Session): Task<number | Failure> =>
  change(session, 'restart', 'restarted', (rollout) => {
    if (isDeployment(rollout) && rollout.spec.paused) {
      return "can't restart paused deployment (run rollout resume first)";
    }
    const annotations = { [RESTARTED]: formatRfc3339(session.process.wallUs) };
    return { spec: { template: { metadata: { annotations } } } };
  });

/**
 * Source: rollout_pause.go, rollout_resume.go, rollout_restart.go
 *
 * @param patchOf - returns the patch, an error message, or undefined if the kind doesn't support
 * the action
 */
function* change(
  session: Session,
  verb: string,
  done: string,
  patchOf: (rollout: Rollout) => object | string | undefined,
): Task<number | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const found = yield* findRollouts(session, client, verb);
  if (found instanceof Failure) return found;
  const failures: Failure[] = [];
  for (const { object, path } of found) {
    const { kind, metadata } = object;
    const resource = `${kind.toLowerCase()}s.apps`;
    const patch = patchOf(object);
    if (patch === undefined || typeof patch === 'string') {
      const why = patch && `${resource} ${JSON.stringify(metadata.name)} ${patch}`;
      failures.push(new Failure(why ?? describeUnsupportedAction(resource, metadata, verb)));
      continue;
    }
    const contentType = 'application/strategic-merge-patch+json';
    const query = { fieldManager: session.text('field-manager') };
    const answer = yield* client.call('PATCH', path, { body: patch, contentType, query });
    if (answer instanceof Failure) failures.push(new Failure(`failed to patch: ${answer.text}`));
    else yield* printChange(session, object, done, 'none');
  }
  return joinFailures(failures) ?? 0;
}
