/**
 * Authentication: who asks?
 *
 * Kubernetes keeps no list of people. It believes two things. A certificate that the cluster's
 * authority signed: its common name is the user, its organizations are the user's groups. And a
 * token that it signed itself, for a service account (tokens.ts), or that stands in a file
 * (`--token-auth-file`). Who shows neither is `system:anonymous`. Who shows something false is
 * refused, and not taken for nobody. impersonation.ts lets those who may speak for somebody else.
 *
 * What it leaves out: OpenID Connect, webhooks, and the front proxy's headers.
 *
 * Source: apiserver authentication/request/{x509,bearertoken,anonymous}; pkg/serviceaccount
 */
import { allowsClientAuth, unauthorized, type Certificate } from '../../api/index.ts';
import { describeRejection, faultOf, INCOMPATIBLE_USAGE } from '../../net/tls/tls.ts';
import type { Klog } from '../../logging/klog.ts';
import { hash32, type Process } from '../../kernel/index.ts';
import { answerStatus, type Gate } from '../pipeline/pipeline.ts';
import type { User } from '../pipeline/request.ts';
import { formatAggregate } from '../aggregate.ts';
import { isRefused, type TokenAuthenticator } from './tokens.ts';

export const anonymous: User = { name: 'system:anonymous', groups: ['system:unauthenticated'] };

export const CREDENTIAL_ID = 'authentication.kubernetes.io/credential-id';

/** The CAs of `--client-ca-file` and `--requestheader-client-ca-file`, as last loaded. */
export interface Trust {
  readonly clientCas: () => readonly Certificate[];
  readonly proxyCas: () => readonly Certificate[];
}

/**
 * Identifies the client by its certificate or, failing that, its token. Invalid credentials get a
 * 401, and so do none at all unless `allowsAnonymous`.
 */
export function authentication(
  trust: Trust,
  tokens: TokenAuthenticator,
  allowsAnonymous: boolean,
  log: Klog,
): Gate {
  return {
    name: 'authentication',
    judge(request) {
      const { connection, peer } = request.stream.link;
      const errors: string[] = [];
      const user =
        (peer && readCertificate(peer, trust, connection.process, errors)) ??
        readToken(request.head.headers['authorization'], tokens, errors);
      if (user) {
        request.user = { ...user, groups: [...user.groups, 'system:authenticated'] };
        request.stages?.note('authentication', 'passed', `You are ${user.name}`);
        return undefined;
      }
      if (errors.length === 0 && allowsAnonymous) {
        request.stages?.note('authentication', 'passed', `You are ${anonymous.name}`);
        return undefined;
      }
      const invalid = peer ? 'Invalid certificate' : 'Invalid token';
      const why = errors.length > 0 ? invalid : 'No credentials';
      request.stages?.note('authentication', 'refused', why);
      if (errors.length > 0) {
        const what = 'Unable to authenticate the request';
        log.error('authentication.go:75', what, formatAggregate(errors));
      }
      return answerStatus(unauthorized());
    },
  };
}

/**
 * A real server tries the front proxy's CA first, so under kubeadm a bad certificate is reported
 * twice. Adds the reasons for a failure to `errors`.
 */
function readCertificate(
  peer: Certificate,
  trust: Trust,
  process: Process,
  errors: string[],
): User | undefined {
  const check = (authorities: readonly Certificate[]): string | undefined =>
    faultOf(peer, authorities, process) ??
    (allowsClientAuth(peer) ? undefined : INCOMPATIBLE_USAGE);
  const clientCas = trust.clientCas();
  const fault = check(clientCas);
  if (fault === undefined) {
    const { commonName: name, organizations: groups } = peer.subject;
    return { name, groups, extra: { [CREDENTIAL_ID]: [`X509SHA256=${fingerprint(peer)}`] } };
  }
  const proxyCas = trust.proxyCas();
  const proxyFault = proxyCas.length > 0 ? check(proxyCas) : undefined;
  if (proxyFault !== undefined) errors.push(proxyFault);
  if (clientCas.length > 0) errors.push(describeRejection(peer, fault));
  return undefined;
}

function readToken(
  header: string | undefined,
  tokens: TokenAuthenticator,
  errors: string[],
): User | undefined {
  const token = /^Bearer +(\S+)$/i.exec(header ?? '')?.[1];
  if (token === undefined) return undefined;
  const found = tokens.authenticate(token);
  if (!isRefused(found)) return found;
  errors.push(...found.refused);
  return undefined;
}

/** Differs: not SHA-256, but as long as one */
function fingerprint(certificate: Certificate): string {
  const known = fingerprints.get(certificate);
  if (known !== undefined) return known;
  const text = JSON.stringify(certificate);
  const parts = Array.from({ length: 8 }, (_, at) => hash32(text, at + 1));
  const made = parts.map((part) => part.toString(16).padStart(8, '0')).join('');
  fingerprints.set(certificate, made);
  return made;
}

const fingerprints = new WeakMap<Certificate, string>();
