/**
 * curl: sends an HTTP request and prints the raw response.
 *
 * It shows what other clients hide: the status, the headers, a watch stream line by line, and
 * exactly how a connection fails. options.ts parses the command line, connect.ts connects with or
 * without TLS, transfer.ts sends and receives, and failure.ts has the error messages and exit
 * codes. verbose.ts and report.ts format `-v`, `-w` and the progress meter.
 *
 * Not modelled: protocols other than HTTP, redirects, cookies, uploads, parallel transfers, and the
 * TLS handshake messages in `-v`.
 *
 * Source: recorded output of curl 7.88 on Debian 12
 */
import { Stream, type Process, type Program, type Task } from '../../cluster/kernel/index.ts';
import { openFile } from '../open.ts';
import { warnOfProxy } from '../proxy-notice.ts';
import { isNotSimulated, warnOfRcFile } from '../real-options.ts';
import { readOptions, type CurlOptions } from './options.ts';
import { formatMeter, formatWriteOut } from './report.ts';
import { transfer, type CurlOutcome, type WriteOutput } from './transfer.ts';

const TRY = "curl: try 'curl --help' or 'curl --manual' for more information\n";
const VERSION =
  'curl 7.88.1 (x86_64-pc-linux-gnu) libcurl/7.88.1 OpenSSL/3.0.17 zlib/1.2.13 nghttp2/1.52.0\n' +
  'Release-Date: 2023-02-20, security patched: 7.88.1-10+deb12u12\nProtocols: http https\n';

/**
 * The exit codes for an unsupported protocol and a malformed URL. No transfer starts, so there is
 * no progress meter.
 *
 * Source: curl 7.88 lib/multi.c, where `Curl_connect` fails
 */
const BAD_URL_CODES: readonly number[] = [1, 3];

export const curl: Program = function* (process, argv) {
  const options = readOptions(argv.slice(1));
  if (typeof options === 'string') {
    yield* process.warn(`curl: ${options}\n${isNotSimulated(options) ? '' : TRY}`);
    return 2;
  }
  if (options.has('version')) {
    yield* process.print(VERSION);
    return 0;
  }
  if (options.urls.length === 0) {
    yield* process.warn(TRY);
    return 2;
  }
  yield* warnOfRcFile(process, 'curl');
  yield* warnOfProxy(process, 'curl');
  const headerFile = options.value('dump-header');
  const head = headerFile === undefined ? undefined : makeWriter(process, headerFile);
  let code = 0;
  for (const [at, url] of options.urls.entries()) {
    code = yield* fetchOne(process, options, url, options.all('output')[at], head);
  }
  return code;
};

function* fetchOne(
  process: Process,
  options: CurlOptions,
  url: string,
  target: string | undefined,
  head: WriteOutput | undefined,
): Task<number> {
  const outcome = yield* transfer(process, options, url, {
    body: makeWriter(process, target),
    head,
  });
  process.kernel.changes?.noteClient(process, () => ({ status: { code: outcome.status } }));
  const isSilent = options.has('silent') || options.has('no-progress-meter');
  const isOnScreen = target === undefined && process.streams[1]?.terminal !== undefined;
  const hasBegun = !BAD_URL_CODES.includes(outcome.failure?.code ?? 0);
  if (!isSilent && !isOnScreen && hasBegun) yield* process.warn(formatMeter(outcome));
  yield* printFailure(process, options, outcome);
  const format = options.value('write-out');
  if (format !== undefined) yield* process.print(formatWriteOut(format, outcome));
  return outcome.failure?.code ?? 0;
}

function* printFailure(
  process: Process,
  options: CurlOptions,
  { failure }: CurlOutcome,
): Task<void> {
  const isQuiet = options.has('silent') && !options.has('show-error');
  if (failure && !isQuiet) yield* process.warn(`curl: (${failure.code}) ${failure.text}\n`);
}

/** Writes to stdout, or to the `-o` or `-D` file, which is created on the first write. */
function makeWriter(process: Process, target: string | undefined): WriteOutput {
  if (target === undefined || target === '-') return (text) => process.writeTo(1, text);
  let stream: Stream | undefined;
  return function* (text) {
    if (stream === undefined) {
      const opened = openFile(process, target, 'write');
      if (!(opened instanceof Stream)) return false;
      stream = opened.retain();
    }
    return (yield* stream.write(text)) === undefined;
  };
}

export const curlPrograms: ReadonlyMap<string, Program> = new Map([['/usr/bin/curl', curl]]);
