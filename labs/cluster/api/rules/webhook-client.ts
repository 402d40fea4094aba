/* Source: apiserver util/webhook/validation.go */
import { invalidValue, required, type FieldError } from '../field-error.ts';
import { isDnsSubdomain } from '../name-rule.ts';

const FORM = '; desired format: https://host[/path]';

const URL_PARTS =
  /^(?:([a-z][a-z\d+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?[^?#]*\??([^#]*)#?(.*)$/is;

/** Unlike upstream, doesn't reject what Go can't parse as a URL, such as a port with letters. */
export function checkWebhookUrl(url: string, at: string): FieldError[] {
  const [, written = '', user, host = '', query, fragment] = URL_PARTS.exec(url)!;
  const scheme = written.toLowerCase();
  const faults: readonly (readonly [isFault: unknown, part: string | undefined, why: string])[] = [
    [scheme !== 'https', scheme, `'https' is the only allowed URL scheme${FORM}`],
    [host === '', host, `host must be specified${FORM}`],
    [user !== undefined, user, 'user information is not permitted in the URL'],
    [fragment, fragment, 'fragments are not permitted in the URL'],
    [query, query, 'query parameters are not permitted in the URL'],
  ];
  return faults.filter(([isFault]) => isFault).map(([, part, why]) => invalidValue(at, part, why));
}

interface ServiceReference {
  readonly name?: string;
  readonly namespace?: string;
  readonly path?: string;
  readonly port?: number;
}

export function checkWebhookService(service: ServiceReference, at: string): FieldError[] {
  const { path = '', port = 443 } = service;
  const errors = (['name', 'namespace'] as const)
    .filter((field) => !service[field])
    .map((field) => required(`${at}.${field}`));
  if (port < 1 || port > 65_535) {
    const why = 'port is not valid: must be between 1 and 65535, inclusive';
    errors.push(invalidValue(`${at}.port`, port, why));
  }
  return [...errors, ...checkPath(path).map((why) => invalidValue(`${at}.path`, path, why))];
}

function checkPath(path: string): string[] {
  if (path === '' || path === '/') return [];
  // Upstream drops the first character even if it isn't a slash.
  const segments = path.slice(1).replace(/\/$/, '').split('/');
  return [
    ...(path.startsWith('/') ? [] : ["must start with a '/'"]),
    ...segments.flatMap((segment, at) =>
      segment === ''
        ? [`segment[${at}] may not be empty`]
        : isDnsSubdomain(segment).map((why) => `segment[${at}]: ${why}`),
    ),
  ];
}
