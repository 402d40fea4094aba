import type { DialError } from '../../cluster/kernel/index.ts';
import type { TlsError } from '../../cluster/net/tls/tls.ts';

/** A failed transfer: curl's error message and exit code. */
export interface CurlFailure {
  readonly code: number;
  readonly text: string;
}

export function isCurlFailure(value: unknown): value is CurlFailure {
  return typeof value === 'object' && value !== null && 'code' in value && 'text' in value;
}

const UNTRUSTED = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.`;

export function connectFailure(
  error: DialError,
  host: string,
  port: number,
  tookUs: number,
): CurlFailure {
  const why = error === 'ETIMEDOUT' ? 'Timeout was reached' : "Couldn't connect to server";
  const text = `Failed to connect to ${host} port ${port} after ${toMs(tookUs)} ms: ${why}`;
  return { code: error === 'ETIMEDOUT' ? 28 : 7, text };
}

/** Converts a TLS handshake error to curl's error. Source: curl 7.88 lib/vtls/openssl.c */
export function tlsFailure({ cause, error }: TlsError, host: string, port: number): CurlFailure {
  switch (cause) {
    case 'handshake timeout':
      return { code: 28, text: 'SSL connection timeout' };
    case 'certificate':
      return { code: 60, text: `${certificateText(error, host)}${UNTRUSTED}` };
    case 'not TLS':
      return {
        code: 35,
        text: 'OpenSSL/3.0.17: error:0A00010B:SSL routines::wrong version number',
      };
    case 'alert':
      return { code: 56, text: `OpenSSL SSL_read: OpenSSL/3.0.17: ${alertText(error)}, errno 0` };
    default:
      return {
        code: 35,
        text: `OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to ${host}:${port} `,
      };
  }
}

/** Translates Go's certificate error into OpenSSL's wording. */
function certificateText(error: string, host: string): string {
  if (error.includes('unknown authority')) {
    return 'SSL certificate problem: unable to get local issuer certificate';
  }
  if (error.includes('expired or is not yet valid')) {
    const what = error.includes(' is after ') ? 'has expired' : 'is not yet valid';
    return `SSL certificate problem: certificate ${what}`;
  }
  return `SSL: no alternative certificate subject name matches target host name '${host}'`;
}

/** Translates the server's TLS alert into OpenSSL's wording. */
function alertText(error: string): string {
  const [code, alert] = error.includes('certificate required')
    ? ['0A00045C', 'tlsv13 alert certificate required']
    : error.includes('unknown certificate authority')
      ? ['0A000418', 'tlsv1 alert unknown ca']
      : ['0A000412', 'sslv3 alert bad certificate'];
  return `error:${code}:SSL routines::${alert}`;
}

/** The error for `--max-time`. `received` is undefined if no connection was made. */
export function timeoutFailure(tookUs: number, received: number | undefined): CurlFailure {
  const ms = toMs(tookUs);
  const text =
    received === undefined
      ? `Connection timed out after ${ms} milliseconds`
      : `Operation timed out after ${ms} milliseconds with ${received} bytes received`;
  return { code: 28, text };
}

function toMs(us: number): number {
  return Math.round(us / 1_000);
}
