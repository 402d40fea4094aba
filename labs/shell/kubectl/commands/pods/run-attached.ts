import type { Pod } from '../../../../cluster/api/index.ts';
import { MINUTE, SECOND, sleep, type Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import { attachTo } from './attach.ts';
import { describeMissingImage } from './missing-image.ts';

const POLL_INTERVAL_US = SECOND / 5;
const TIMEOUT_US = MINUTE;

/**
 * Attaches to a newly created pod. Unless the restart policy is Always, it then waits for the pod
 * to finish. With `--rm`, it finally deletes the pod.
 *
 * Ours polls the pod five times a second, whereas real kubectl watches it.
 *
 * Source: kubectl pkg/cmd/run/run.go `Run`, `handleAttachPod`
 */
export function* runAttached(session: Session, client: Client, made: Pod): Task<number | Failure> {
  const { name, namespace } = made.metadata;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  const result = yield* follow(session, client, made, path);
  if (!session.isOn('rm')) return result;
  const gone = yield* client.call('DELETE', path, { body: { kind: 'DeleteOptions' } });
  if (gone instanceof Failure && !gone.isNotFound) return gone;
  if (!session.isOn('quiet')) {
    yield* session.process.print(`pod "${name}" deleted from ${namespace} namespace\n`);
  }
  return result;
}

const isOver = ({ status }: Pod): boolean => ['Failed', 'Succeeded'].includes(status?.phase ?? '');
const isReady = ({ status }: Pod): boolean =>
  status?.phase === 'Running' &&
  (status.conditions ?? []).some(({ status: is, type }) => type === 'Ready' && is === 'True');

function* follow(
  session: Session,
  client: Client,
  made: Pod,
  path: string,
): Task<number | Failure> {
  const pod = yield* waitFor(session, client, path, (one) => isOver(one) || isReady(one));
  if (pod instanceof Failure) return pod;
  const attached = isOver(pod) ? 'over' : yield* attachTo(session, pod);
  if (attached instanceof Failure) {
    const what = `couldn't attach to pod/${pod.metadata.name}, falling back to streaming logs`;
    yield* session.process.warn(`warning: ${what}: ${attached.text}\n`);
  }
  if (typeof attached !== 'number') {
    const text = yield* client.raw('GET', `${path}/log`);
    if (text instanceof Failure) return text;
    yield* session.process.print(text);
  }
  const policy = made.spec.restartPolicy;
  if (policy === 'Always') return 0;
  const ended = yield* waitFor(session, client, path, (one) => {
    return policy === 'Never' ? isOver(one) : one.status?.phase === 'Succeeded';
  });
  return ended instanceof Failure ? ended : resultOf(ended);
}

/** Polls the pod until the predicate holds. Fails on timeout or if the pod can't be fetched. */
function* waitFor(
  { process }: Session,
  client: Client,
  path: string,
  isDone: (pod: Pod) => boolean,
): Task<Pod | Failure> {
  const endUs = process.nowUs + TIMEOUT_US;
  let note: string | undefined;
  for (;;) {
    const pod = yield* client.get<Pod>(path);
    if (pod instanceof Failure || isDone(pod)) return pod;
    if (note === undefined) {
      note = describeMissingImage(pod.status?.containerStatuses?.[0]);
      if (note !== undefined) yield* process.warn(note);
    }
    if (process.nowUs >= endUs) return new Failure('timed out waiting for the condition');
    yield* sleep(POLL_INTERVAL_US);
  }
}

function resultOf({ metadata, status }: Pod): number | Failure {
  if (status?.phase === 'Succeeded') return 0;
  const where = `${metadata.namespace}/${metadata.name}`;
  const end = status?.containerStatuses?.[0]?.state?.terminated;
  if (!end?.exitCode) return new Failure(`pod ${where} failed with unknown exit code`);
  const errorText = `pod ${where} terminated (${end.reason})\n${end.message ?? ''}`;
  return new Failure(errorText, errorText, undefined, end.exitCode);
}
