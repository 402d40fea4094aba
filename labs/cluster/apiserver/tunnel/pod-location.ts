import {
  badRequest,
  notFound,
  type Kind,
  type KubeObject,
  type Pod,
  type Status,
} from '../../api/index.ts';
import { MINUTE, type Task } from '../../kernel/index.ts';
import type { ApiRequest } from '../pipeline/request.ts';
import type { TunnelContext } from './index.ts';

/** Gets the object named in the request, or returns a 404. */
export function* getRequestedObject<T extends KubeObject>(
  { info, stream }: ApiRequest,
  { find }: TunnelContext,
  kind: Kind<T>,
  name = info.name,
): Task<T | Status> {
  const { nowUs } = stream.link.connection.process;
  const found = yield* find(kind, info.namespace, name, nowUs + MINUTE);
  return found ?? notFound({ group: '', resource: kind.plural }, name);
}

/** Source: pkg/registry/core/pod/strategy.go `validateContainer` */
export function chooseContainer({ metadata, spec }: Pod, wanted: string): string | Status {
  const names = spec.containers.map(({ name }) => name);
  const first = (spec.initContainers ?? []).map(({ name }) => name);
  if (wanted !== '') {
    const added = (spec.ephemeralContainers ?? []).map(({ name }) => name);
    const isThere = [...names, ...first, ...added].includes(wanted);
    const why = `container ${wanted} is not valid for pod ${metadata.name}`;
    return isThere ? wanted : badRequest(why);
  }
  if (names.length === 1) return names[0]!;
  const others = first.length > 0 ? ` or one of the init containers: [${first.join(' ')}]` : '';
  const what = `a container name must be specified for pod ${metadata.name}`;
  return badRequest(`${what}, choose one of: [${names.join(' ')}]${others}`);
}
