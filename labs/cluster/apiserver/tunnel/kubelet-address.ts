import { isStatus, nodeKind, unknownError, type Status } from '../../api/index.ts';
import { RestClient } from '../../client/rest/rest.ts';
import type { Task } from '../../kernel/index.ts';
import type { ApiRequest } from '../pipeline/request.ts';
import type { TunnelContext } from './index.ts';
import { getRequestedObject } from './pod-location.ts';

const DEFAULT_PORT = 10_250;

/**
 * Builds a kubelet's URL, such as `https://10.0.0.31:10250`, from its Node's status. Returns a
 * Status if the node doesn't exist or has no address of a preferred type.
 *
 * Source: pkg/kubelet/client/kubelet_client.go `GetConnectionInfo`; pkg/util/node/node.go
 */
export function* kubeletAddress(
  request: ApiRequest,
  context: TunnelContext,
  name: string,
): Task<string | Status> {
  const node = yield* getRequestedObject(request, context, nodeKind, name);
  if (isStatus(node)) return node;
  const { addresses = [], daemonEndpoints } = node.status ?? {};
  for (const wanted of context.addressTypes) {
    const found = addresses.find(({ type }) => type === wanted);
    const port = daemonEndpoints?.kubeletEndpoint?.Port || DEFAULT_PORT;
    if (found) return `https://${found.address}:${port}`;
  }
  const known = addresses.map(({ address, type }) => `{${type} ${address}}`).join(' ');
  return unknownError(`no preferred addresses found; known addresses: [${known}]`);
}

/** Each request gets its own client and connection. */
export function kubeletClient(
  { stream }: ApiRequest,
  { authorities, certificate }: TunnelContext,
  server: string,
): RestClient {
  return new RestClient(stream.link.connection.process, {
    server,
    userAgent: 'Go-http-client/1.1',
    authorities: authorities ?? [],
    isInsecure: authorities === undefined,
    ...(certificate && { certificate }),
  });
}
