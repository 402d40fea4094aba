import type { KubeObject } from '../../../labs/cluster/api/index.ts';
import type { Filter } from '../../../labs/cluster/apiserver/pipeline/pipeline.ts';
import type { ApiRequest } from '../../../labs/cluster/apiserver/pipeline/request.ts';
import type { Process } from '../../../labs/cluster/kernel/index.ts';

export interface AcceptedWrite {
  /** The client's process. Undefined if it exited before the request arrived. */
  readonly process: Process | undefined;
  readonly user: string;
  readonly userAgent: string;
  /** For example, `update leases kube-system/kube-controller-manager`. */
  readonly what: string;
  readonly object: KubeObject;
  /** When the request arrived, and when it was answered. */
  readonly askedUs: number;
  readonly acceptedUs: number;
}

const writes = new Set(['create', 'update', 'patch', 'delete']);

/** An API server filter that runs after authentication and reports each accepted write. */
export function makeWriteObserver(onAccepted: (write: AcceptedWrite) => void): Filter {
  return {
    name: 'witness',
    *run(request, next) {
      const { stream, info, user, head } = request;
      const { process: server } = stream.link.connection;
      const [process, askedUs] = [clientOf(request), server.nowUs];
      const answer = yield* next(request);
      if (!writes.has(info.verb) || answer === 'abort' || !('status' in answer)) return answer;
      if (answer.status >= 300 || typeof answer.body === 'string') return answer;
      onAccepted({
        process,
        user: user.name,
        userAgent: head.headers['user-agent'] ?? '',
        what: `${info.verb} ${info.resource} ${info.namespace}/${info.name}`,
        object: answer.body as KubeObject,
        askedUs,
        acceptedUs: server.nowUs,
      });
      return answer;
    },
  };
}

/** The process at the other end of the connection. */
function clientOf({ stream }: ApiRequest): Process | undefined {
  const { netns, port } = stream.link.connection.remote;
  return [...netns.connections].find(({ localPort }) => localPort === port)?.process;
}
