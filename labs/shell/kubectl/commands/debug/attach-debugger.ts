import { escapeUrl, type ContainerStatus, type Pod } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { attachTo } from '../pods/attach.ts';
import { describeMissingImage } from '../pods/missing-image.ts';
import type { Session } from '../../client/session.ts';
import { readTargets } from '../../objects/target.ts';
import { watchObject, type WatchCallback } from '../../client/watch-object.ts';
import type { Debugger } from './index.ts';

/** `kubectl debug` waits for the container with no timeout. */
const FOREVER_US = Number.MAX_SAFE_INTEGER / 2;

/**
 * Waits for the debug container to start and attaches to it. If it has already exited, prints its
 * logs instead.
 *
 * Source: debug.go `handleAttachPod`, `waitForContainer`
 */
export function* attachDebugger(
  session: Session,
  client: Client,
  { container, pod: made }: Debugger,
): Task<number | Failure> {
  const { process } = session;
  const { name = '', namespace } = made.metadata;
  const targets = yield* readTargets(session, ['pods', name]);
  if (targets instanceof Failure) return targets;
  let pod = made;
  let note: string | undefined;
  const onObject: WatchCallback = (object) => {
    if (object === undefined) return new Failure('pods "" not found');
    pod = object as Pod;
    const status = statusOf(pod, container);
    const { running, terminated, waiting } = status?.state ?? {};
    if (running || terminated) return true;
    if (waiting?.message && !session.isOn('quiet')) {
      process.go(process.warn(`Warning: container ${container}: ${waiting.message}\n`));
    }
    if (note === undefined) {
      note = describeMissingImage(status);
      if (note !== undefined) process.go(process.warn(note));
    }
    return false;
  };
  const failed = yield* watchObject(session, client, targets[0]!, FOREVER_US, onObject);
  if (failed) return failed;
  const isOver = statusOf(pod, container)?.state?.terminated !== undefined;
  const attached = isOver ? 'over' : yield* attachTo(session, pod, container);
  if (typeof attached === 'number') return attached;
  if (attached instanceof Failure) {
    const what = `couldn't attach to pod/${name}, falling back to streaming logs`;
    yield* process.warn(`warning: ${what}: ${attached.text}\n`);
  }
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/log`;
  const text = yield* client.raw('GET', `${path}?container=${escapeUrl(container)}`);
  if (text instanceof Failure) return text;
  yield* process.print(text);
  return 0;
}

function statusOf({ status = {} }: Pod, name: string): ContainerStatus | undefined {
  const { containerStatuses = [], ephemeralContainerStatuses = [] } = status;
  return [...containerStatuses, ...ephemeralContainerStatuses].find((one) => one.name === name);
}
