import type { DaemonSet, Deployment, StatefulSet } from '../../../../cluster/api/index.ts';
import { after, select, type Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { parseDuration } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { watchWithRelist } from '../../client/watch-object.ts';
import { findRollouts, isDeployment, type RolloutTarget, type Rollout } from './find-rollouts.ts';
import { revisionOf } from './versions.ts';

/** Prints a rollout's progress until it completes. Source: rollout_status.go */
export function* status(session: Session): Task<number | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const found = yield* findRollouts(session, client, 'status');
  if (found instanceof Failure) return found;
  for (const named of found) {
    const failed = yield* follow(session, client, named);
    if (failed) return failed;
  }
  return 0;
}

function* follow(
  session: Session,
  client: Client,
  { object, path }: RolloutTarget,
): Task<Failure | undefined> {
  const { process } = session;
  const wanted = Number(session.text('revision'));
  const first = checkProgress(object, wanted);
  if (first instanceof Failure) return first;
  yield* process.print(`${first.text}\n`);
  if (first.isDone || !session.isOn('watch')) return undefined;
  const next = yield* watchWithRelist(client, path, object);
  if (next instanceof Failure) return next;
  let result: Failure | undefined;
  const watching = process.go(
    (function* (): Task<void> {
      for (;;) {
        const event = yield* next();
        if (event === undefined) return;
        if (event instanceof Failure) {
          result = event;
          return;
        }
        if (event.type === 'DELETED') {
          result = new Failure('object has been deleted');
          return;
        }
        const outcome = checkProgress(event.object as Rollout, wanted);
        if (outcome instanceof Failure) {
          result = outcome;
          return;
        }
        yield* process.print(`${outcome.text}\n`);
        if (outcome.isDone) return;
      }
    })(),
  );
  const limitUs = parseDuration(session.text('timeout')) ?? 0;
  if (limitUs === 0) {
    yield* select({ done: watching.done });
    return result;
  }
  const end = yield* select({ done: watching.done, late: after(limitUs) });
  if (end.which === 'done') return result;
  watching.cancel();
  return new Failure('timed out waiting for the condition');
}

interface RolloutProgress {
  readonly text: string;
  readonly isDone: boolean;
}

/** Source: kubectl pkg/polymorphichelpers/rollout_status.go */
function checkProgress(rollout: Rollout, wanted: number): RolloutProgress | Failure {
  if (isDeployment(rollout)) return judgeDeployment(rollout, wanted);
  if (rollout.spec.updateStrategy?.type !== 'RollingUpdate') {
    return new Failure('rollout status is only available for RollingUpdate strategy type');
  }
  return rollout.kind === 'StatefulSet'
    ? judgeStatefulSet(rollout as StatefulSet)
    : judgeDaemonSet(rollout as DaemonSet);
}

function judgeStatefulSet({ metadata, spec, status }: StatefulSet): RolloutProgress {
  const waiting = (text: string): RolloutProgress => ({ text: `${text}...`, isDone: false });
  const { observedGeneration = 0, readyReplicas = 0, updatedReplicas: updated = 0 } = status ?? {};
  const { currentReplicas = 0, currentRevision, updateRevision } = status ?? {};
  const { replicas = 1 } = spec;
  if (observedGeneration === 0 || (metadata.generation ?? 0) > observedGeneration) {
    return waiting('Waiting for statefulset spec update to be observed');
  }
  if (readyReplicas < replicas) {
    return waiting(`Waiting for ${replicas - readyReplicas} pods to be ready`);
  }
  const rolling = spec.updateStrategy?.rollingUpdate;
  if (rolling) {
    const wanted = replicas - (rolling.partition ?? 0);
    const done = 'new pods have been updated';
    return updated < wanted
      ? waiting(`Waiting for partitioned roll out to finish: ${updated} out of ${wanted} ${done}`)
      : { text: `partitioned roll out complete: ${updated} ${done}...`, isDone: true };
  }
  if (updateRevision !== currentRevision) {
    const progress = `${updated} pods at revision ${updateRevision}`;
    return waiting(`waiting for statefulset rolling update to complete ${progress}`);
  }
  const result = `${currentReplicas} pods at revision ${currentRevision}`;
  return { text: `statefulset rolling update complete ${result}...`, isDone: true };
}

function judgeDaemonSet({ metadata, status }: DaemonSet): RolloutProgress {
  const { desiredNumberScheduled: all = 0, numberAvailable: there = 0 } = status ?? {};
  const { observedGeneration = 0, updatedNumberScheduled: updated = 0 } = status ?? {};
  if ((metadata.generation ?? 0) > observedGeneration) {
    return { text: 'Waiting for daemon set spec update to be observed...', isDone: false };
  }
  const subject = `daemon set ${JSON.stringify(metadata.name)}`;
  const what =
    updated < all
      ? `${updated} out of ${all} new pods have been updated`
      : `${there} of ${all} updated pods are available`;
  return updated < all || there < all
    ? { text: `Waiting for ${subject} rollout to finish: ${what}...`, isDone: false }
    : { text: `${subject} successfully rolled out`, isDone: true };
}

function judgeDeployment(
  { metadata, spec, status: now = {} }: Deployment,
  wanted: number,
): RolloutProgress | Failure {
  const revision = revisionOf(metadata);
  if (wanted > 0 && revision !== wanted) {
    return new Failure(
      `desired revision (${wanted}) is different from the running revision (${revision})`,
    );
  }
  const quoted = JSON.stringify(metadata.name);
  if ((metadata.generation ?? 0) > (now.observedGeneration ?? 0)) {
    return { text: 'Waiting for deployment spec update to be observed...', isDone: false };
  }
  const progress = now.conditions?.find(({ type }) => type === 'Progressing');
  if (progress?.reason === 'ProgressDeadlineExceeded') {
    return new Failure(`deployment ${quoted} exceeded its progress deadline`);
  }
  const { availableReplicas = 0, replicas = 0, updatedReplicas = 0 } = now;
  const wait = (what: string): { text: string; isDone: false } => {
    return {
      text: `Waiting for deployment ${quoted} rollout to finish: ${what}...`,
      isDone: false,
    };
  };
  if (updatedReplicas < (spec.replicas ?? 0)) {
    return wait(`${updatedReplicas} out of ${spec.replicas} new replicas have been updated`);
  }
  if (replicas > updatedReplicas) {
    return wait(`${replicas - updatedReplicas} old replicas are pending termination`);
  }
  if (availableReplicas < updatedReplicas) {
    return wait(`${availableReplicas} of ${updatedReplicas} updated replicas are available`);
  }
  return { text: `deployment ${quoted} successfully rolled out`, isDone: true };
}
