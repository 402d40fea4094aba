import {
  allowsClientAuth,
  describeFault,
  describeWrongHost,
  isValidFor,
  verify,
  type Certificate,
} from '../../api/index.ts';
import {
  after,
  EPOCH_SECONDS,
  formatRfc3339,
  never,
  SECOND,
  select,
  type Connection,
  type DialError,
  type Message,
  type Process,
  type Task,
} from '../../kernel/index.ts';
import type { Credentials } from './files.ts';

/** What a client knows before it connects; `certificate` is its own, shown to the server. */
export interface TlsOptions extends Credentials {
  /** The name that the server's certificate has to speak for. */
  readonly serverName: string;
  /** Patience for the connection. Units: microseconds. */
  readonly timeoutUs?: number;
  /** Patience for the server's hello. Source: net/http `TLSHandshakeTimeout` */
  readonly handshakeTimeoutUs?: number;
}

export interface TlsConnection {
  readonly connection: Connection;
  readonly peer: Certificate;
}

/** Why there is no connection: what went wrong, and how Go says it. */
export interface TlsError {
  readonly cause:
    | DialError
    | 'EOF'
    | 'handshake timeout'
    | 'certificate'
    | 'not TLS'
    /** The server does not take who we are. */
    | 'alert';
  readonly error: string;
}

interface ClientHello {
  readonly serverName: string;
  readonly certificate: Certificate | undefined;
}

interface ServerHello {
  readonly certificate: Certificate;
  /** What the server says to a client that it does not take. */
  readonly alert?: string;
}

/** A connection that came to nothing on the server's side. */
export interface TlsRefusal {
  readonly refused: string;
  /** What came in place of a greeting. */
  readonly instead?: Message;
}

/** Source: client-go transport/cache.go. Units: microseconds. */
const DIAL_TIMEOUT_US = 30 * SECOND;
export const HANDSHAKE_TIMEOUT_US = 10 * SECOND;

/** What Go says of a server that answers a greeting in TLS with something else. */
export const NO_TLS = 'tls: first record does not look like a TLS handshake';

export const INCOMPATIBLE_USAGE = 'x509: certificate specifies an incompatible key usage';

/** The time on the wall, as certificates count it. Units: seconds since 1970. */
export function wallSeconds(process: Process): number {
  return EPOCH_SECONDS + Math.floor(process.wallUs / SECOND);
}

/**
 * Opens a connection and shakes hands: both sides show who they are, in one message each.
 * Afterwards the connection is like any other, and nobody in between can tell what it carries.
 *
 * A server that is frozen accepts the connection, because its kernel does, and then says nothing.
 *
 * Errors:  why not, with Go's sentence
 * Keeps:   no connection is left open where there is none to return, or where the caller's thread
 *          was cancelled meanwhile
 * Differs: no encryption and no proof of a key: a certificate is believed to be its owner's
 */
export function* dialTls(
  process: Process,
  address: string,
  port: number,
  options: TlsOptions,
): Task<TlsConnection | TlsError> {
  const { timeoutUs = DIAL_TIMEOUT_US, handshakeTimeoutUs = HANDSHAKE_TIMEOUT_US } = options;
  const { network } = process.kernel;
  const connection = yield* network.dial(process, address, port, timeoutUs);
  if (typeof connection === 'string') {
    return { cause: connection, error: describeDialError(address, port, connection) };
  }
  let result: TlsConnection | TlsError | undefined;
  try {
    result = yield* shakeHands(connection, { ...options, handshakeTimeoutUs });
    return result;
  } finally {
    if (result === undefined || 'error' in result) connection.close();
  }
}

/** Takes the client's part on a connection that stands. Errors: it is left open */
export function* shakeHands(
  connection: Connection,
  {
    serverName,
    certificate,
    authorities,
    isInsecure = false,
    handshakeTimeoutUs = HANDSHAKE_TIMEOUT_US,
  }: TlsOptions,
): Task<TlsConnection | TlsError> {
  const hello: ClientHello = { serverName, certificate };
  connection.send({ kind: 'tls/ClientHello', body: hello });
  const answer = yield* receiveWithin(connection, handshakeTimeoutUs);
  if (answer === 'timeout') {
    return { cause: 'handshake timeout', error: 'net/http: TLS handshake timeout' };
  }
  if (answer === undefined) return { cause: 'EOF', error: 'EOF' };
  if (answer.kind !== 'tls/ServerHello') {
    return { cause: 'not TLS', error: NO_TLS };
  }
  const { certificate: peer, alert } = answer.body as ServerHello;
  const fault = isInsecure
    ? undefined
    : checkPeer(peer, serverName, authorities, connection.process);
  if (fault !== undefined) {
    return { cause: 'certificate', error: `tls: failed to verify certificate: ${fault}` };
  }
  if (alert !== undefined) return { cause: 'alert', error: `remote error: tls: ${alert}` };
  return { connection, peer };
}

function checkPeer(
  peer: Certificate,
  serverName: string,
  authorities: readonly Certificate[],
  process: Process,
): string | undefined {
  if (!isValidFor(peer, serverName)) return describeWrongHost(peer, serverName);
  return faultOf(peer, authorities, process);
}

/** What is wrong with a certificate at this moment, as Go says it. */
export function faultOf(
  certificate: Certificate,
  authorities: readonly Certificate[],
  process: Process,
): string | undefined {
  const fault = verify(certificate, authorities, wallSeconds(process));
  if (fault === undefined) return undefined;
  const limit = fault === 'expired' ? certificate.notAfter : certificate.notBefore;
  const limitUs = (limit - EPOCH_SECONDS) * SECOND;
  return describeFault(fault, formatRfc3339(process.wallUs), formatRfc3339(limitUs));
}

/** What Kubernetes logs of a client certificate. Source: apiserver authentication/request/x509 */
export function describeRejection({ serial, authorityKeyId }: Certificate, fault: string): string {
  const number = /^[\da-f]+$/i.test(serial) ? BigInt(`0x${serial}`) : serial;
  const authority = authorityKeyId.toUpperCase().replace(/(..)(?=.)/g, '$1:');
  return `verifying certificate SN=${number}, SKID=, AKID=${authority} failed: ${fault}`;
}

/**
 * Takes the server's part.
 *
 * Shape:   `clients` are those who sign for clients, where each must show a certificate
 * Errors:  why not, as the server's log has it
 * Differs: the client hears in the server's greeting that it is not taken, and not after it
 */
export function* acceptTls(
  connection: Connection,
  certificate: Certificate,
  clients?: readonly Certificate[],
): Task<{ readonly peer: Certificate | undefined } | TlsRefusal> {
  const first = yield* receiveWithin(connection, HANDSHAKE_TIMEOUT_US);
  if (first === 'timeout') return { refused: 'i/o timeout' };
  if (first === undefined) return { refused: 'EOF' };
  if (first.kind !== 'tls/ClientHello') return { refused: NO_TLS, instead: first };
  const { certificate: peer } = first.body as ClientHello;
  const fault = clients && checkClient(peer, clients, connection.process);
  const hello: ServerHello = { certificate, ...(fault && { alert: fault.alert }) };
  connection.send({ kind: 'tls/ServerHello', body: hello });
  return fault ?? { peer };
}

/** Source: Go crypto/tls/handshake_server.go `processCertsFromClient` */
function checkClient(
  peer: Certificate | undefined,
  authorities: readonly Certificate[],
  process: Process,
): (TlsRefusal & { readonly alert: string }) | undefined {
  if (peer === undefined) {
    return { refused: "tls: client didn't provide a certificate", alert: 'certificate required' };
  }
  const fault = faultOf(peer, authorities, process);
  if (fault === undefined && allowsClientAuth(peer)) return undefined;
  const why = fault ?? INCOMPATIBLE_USAGE;
  return { refused: `tls: failed to verify certificate: ${why}`, alert: alertOf(why) };
}

function alertOf(why: string): string {
  if (why.includes('unknown authority')) return 'unknown certificate authority';
  return why.includes('expired') ? 'expired certificate' : 'bad certificate';
}

function* receiveWithin(
  connection: Connection,
  timeoutUs: number | undefined,
): Task<Message | 'timeout' | undefined> {
  const timeout = timeoutUs === undefined ? never : after(timeoutUs);
  const first = yield* select({ readable: connection.readable, timeout });
  return first.which === 'timeout' ? 'timeout' : connection.poll();
}

/** What Go's net package says of a dial that failed. */
export function describeDialError(address: string, port: number, error: DialError): string {
  const where = `dial tcp ${address}:${port}: `;
  if (error === 'ECONNREFUSED') return `${where}connect: connection refused`;
  if (error === 'EHOSTUNREACH') return `${where}connect: no route to host`;
  return `${where}i/o timeout`;
}
