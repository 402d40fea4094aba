import { parseTimestamp, type ContainerStatus, type PodStatus } from '../../api/index.ts';
import type { QueryValues } from '../../net/http/query.ts';
import { EPOCH_SECONDS, formatRfc3339, SECOND, type Task } from '../../kernel/index.ts';
import { connectRuntime } from '../kubelet-context.ts';
import { answerText, type NodeRequest } from './index.ts';
import { readLog, type LogOptions } from './log-file.ts';

/**
 * Serves `/containerLogs/{namespace}/{pod}/{container}`.
 *
 * Source: pkg/kubelet/server/server.go `getContainerLogs`; kubelet_pods.go
 */
export function* serveContainerLogs(request: NodeRequest): Task<void> {
  const { context, query, stream, words } = request;
  const [namespace = '', podName = '', name = ''] = words;
  const worker = request.find(namespace, podName);
  if (!worker) return answerText(stream, 404, `pod "${podName}" does not exist\n`);
  const { containers, ephemeralContainers = [], initContainers = [] } = worker.pod.spec;
  const specs = [...containers, ...initContainers, ...ephemeralContainers];
  if (!specs.some((spec) => spec.name === name)) {
    return answerText(stream, 404, `container "${name}" not found in pod "${podName}"\n`);
  }
  const id = idOf(worker.status, podName, name, query.get('previous')?.[0] === 'true');
  if ('why' in id) return answerText(stream, 400, id.why);
  const runtime = connectRuntime(context);
  if (typeof runtime === 'string') return answerText(stream, 500, runtime);
  const container = runtime.store.containers.get(id.found);
  if (!container) {
    return answerText(
      stream,
      200,
      `unable to retrieve container logs for containerd://${id.found}`,
    );
  }
  const headers = { 'content-type': 'text/plain' };
  stream.send('http/200', { response: { status: 200, headers } });
  const options = readOptions(query, context.process.wallUs);
  yield* readLog(runtime, container, options, (data) => stream.send('http/DATA', { data }));
  stream.send('http/DATA', { isEnd: true });
}

function readOptions(query: QueryValues, wallUs: number): LogOptions {
  const text = (name: string): string | undefined => query.get(name)?.[0];
  const number = (name: string): number | undefined => {
    return text(name) === undefined ? undefined : Number(text(name));
  };
  const [seconds, time] = [number('sinceSeconds'), parseTimestamp(text('sinceTime'))];
  const sinceUs =
    seconds === undefined ? ((time ?? 0) - EPOCH_SECONDS) * SECOND : wallUs - seconds * SECOND;
  const since = formatRfc3339(Math.floor(sinceUs), 6).replace('Z', '000Z');
  return {
    isFollowing: text('follow') === 'true',
    hasTimestamps: text('timestamps') === 'true',
    tailLines: number('tailLines'),
    since: seconds === undefined && time === undefined ? undefined : since,
    limitBytes: number('limitBytes'),
  };
}

/** Error text for a container that hasn't started. Source: `validateContainerLogStatus` */
const waitingWords: Readonly<Record<string, string>> = {
  ErrImagePull: "image can't be pulled",
  ImagePullBackOff: 'trying and failing to pull image',
};

/** Returns the ID of the container instance whose log to serve, or why there is none. */
function idOf(
  status: PodStatus | undefined,
  pod: string,
  name: string,
  isPrevious: boolean,
): { readonly found: string } | { readonly why: string } {
  const { containerStatuses, ephemeralContainerStatuses, initContainerStatuses } = status ?? {};
  const all = [containerStatuses, initContainerStatuses, ephemeralContainerStatuses].flatMap(
    (some) => some ?? [],
  );
  const known = all.find((one) => one.name === name);
  const which = `container "${name}" in pod "${pod}"`;
  if (!known) return { why: `${which} is not available` };
  const last = known.lastState?.terminated?.containerID;
  if (isPrevious) return found(last) ?? { why: `previous terminated ${which} not found` };
  const { state = {} }: ContainerStatus = known;
  if (state.running) return found(known.containerID)!;
  if (state.terminated ?? known.lastState?.terminated) {
    return found(state.terminated?.containerID ?? last) ?? { why: `${which} is terminated` };
  }
  const reason = state.waiting?.reason ?? '';
  return { why: `${which} is waiting to start: ${waitingWords[reason] ?? reason}` };
}

function found(id: string | undefined): { readonly found: string } | undefined {
  return id === undefined ? undefined : { found: id.replace('containerd://', '') };
}
