import type { Method } from '../../../cluster/client/rest/rest.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { Failure } from '../cli/failure.ts';
import type { Call, Client } from './client.ts';
import type { Session } from './session.ts';

/** Sends the request that `--raw` names, and prints the response. */
export function* sendRaw(
  session: Session,
  client: Client,
  method: Method,
  call: Call = {},
): Task<number | Failure> {
  const given = session.text('raw');
  const path = session.process.kernel.settings.rawTakesUrls ? parseRawUrl(given) : given;
  if (path instanceof Failure) return path;
  const body = yield* client.raw(method, path, call);
  if (body instanceof Failure) return body;
  yield* session.process.print(body);
  return 0;
}

/**
 * Keeps only a URL's path and query, because the request always goes to the kubeconfig's server.
 *
 * Source: client-go rest/request.go `RequestURI`; kubectl cmd/get/get.go `Validate`
 */
function parseRawUrl(url: string): string | Failure {
  const [, scheme, path = '', query = ''] =
    /^([a-z][a-z\d+.-]*:)?(?:\/\/[^/?#]*)?([^?#]*)(\?[^#]*)?/i.exec(url)!;
  if (scheme === undefined && url !== '' && !url.startsWith('/')) {
    const why = `parse ${JSON.stringify(url)}: invalid URI for request`;
    return new Failure(`--raw must be a valid URL path: ${why}`);
  }
  // Go reads `lb:6443/version` as a scheme followed by opaque text, so it has no path.
  return (path.startsWith('/') ? path : '/') + query;
}
