/**
 * GNU Wget, as installed on the hosts. Containers have BusyBox's, in cluster/images/wget.ts.
 *
 * fetch.ts sends one request and logs its steps. This file retries, follows redirects and saves.
 *
 * Not modelled: recursion and the progress bar. Options missing from the table below are reported
 * as unsupported.
 *
 * Source: Wget 1.21.3
 */
import { formatRfc3339, SECOND, sleep, type Task } from '../../cluster/kernel/index.ts';
import { fileErrorTexts } from '../../cluster/machine/files.ts';
import type { HttpResponse } from '../../cluster/net/http/http.ts';
import { statusTexts } from '../../cluster/net/http/status.ts';
import { byteLength } from '../coreutils/input.ts';
import { formatSize } from '../coreutils/ls-format.ts';
import { makeTool, type Tool } from '../coreutils/tool.ts';
import { readUrl, type ParsedUrl } from '../curl/connect.ts';
import { openFile } from '../open.ts';
import { warnOfProxy } from '../proxy-notice.ts';
import { warnOfRcFile } from '../real-options.ts';
import { fetch, log, type FetchFailure } from './fetch.ts';

const options = {
  'ca-certificate': ':',
  header: ':',
  'no-check-certificate': '',
  'output-document': 'O:',
  'post-data': ':',
  quiet: 'q',
  'server-response': 'S',
  spider: '',
  timeout: 'T:',
  tries: 't:',
};

const USAGE = '[OPTION]... [URL]...';
const REDIRECTS_MAX = 20;
const [FILE_ERROR, SERVER_ERROR] = [3, 8];

export const wget = makeTool(
  {
    usage: USAGE,
    options,
    trouble: 2,
    hint: 'This lab has only some of the options of wget.\n',
  },
  function* (tool) {
    if (tool.operands.length === 0) {
      const help = "Try `wget --help' for more options.";
      return yield* tool.printError(`missing URL\nUsage: wget ${USAGE}\n\n${help}`);
    }
    yield* warnOfRcFile(tool.process, 'wget');
    yield* warnOfProxy(tool.process, 'wget');
    let status = 0;
    for (const url of tool.operands) status = (yield* download(tool, url)) || status;
    return status;
  },
);

function* download(tool: Tool, given: string): Task<number> {
  let url = /^\w+:\/\//.test(given) ? given : `http://${given}`;
  for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects++) {
    const place = readUrl(url);
    if ('code' in place) {
      yield* log(
        tool,
        `${url}: ${place.code === 1 ? 'Unsupported scheme' : 'Invalid host name'}.\n`,
      );
      return 1;
    }
    if (!/\/\/.*\//.test(url)) url += '/';
    const answer = yield* fetchWithRetries(tool, url, place);
    if ('exitCode' in answer) return answer.exitCode;
    const { headers, status } = answer;
    tool.process.kernel.changes?.noteClient(tool.process, () => ({ status: { code: status } }));
    const location = headers['location'] ?? headers['Location'];
    if (status >= 300 && status < 400 && location !== undefined) {
      yield* log(tool, `Location: ${location} [following]\n`);
      url = location.startsWith('/') ? /^\w+:\/\/[^/]*/.exec(url)![0] + location : location;
    } else if (status >= 300) {
      yield* log(tool, `${now(tool)} ERROR ${status}: ${statusTexts[status] ?? ''}.\n\n`);
      return SERVER_ERROR;
    } else return yield* save(tool, place, answer);
  }
  yield* log(tool, `${REDIRECTS_MAX} redirections exceeded.\n`);
  return SERVER_ERROR;
}

/** The delay between attempts grows by one second each time, up to ten seconds. */
function* fetchWithRetries(
  tool: Tool,
  url: string,
  place: ParsedUrl,
): Task<HttpResponse | FetchFailure> {
  const tries = Number(tool.value('tries') ?? 20) || Infinity;
  for (let count = 1; ; count++) {
    const attempt = count === 1 ? '' : `(try:${String(count).padStart(2)})  `;
    yield* log(tool, `--${now(tool)}--  ${attempt}${url}\n`);
    const answer = yield* fetch(tool, place);
    if (!('exitCode' in answer) || !answer.isTransient) return answer;
    yield* log(tool, count < tries ? 'Retrying.\n\n' : 'Giving up.\n\n');
    if (count >= tries) return answer;
    yield* sleep(Math.min(count, 10) * SECOND);
  }
}

function* save(tool: Tool, { path }: ParsedUrl, { body, headers }: HttpResponse): Task<number> {
  const size = byteLength(body);
  const type = (headers['content-type'] ?? headers['Content-Type'])?.split(';')[0];
  const rounded = size < 1_024 ? '' : ` (${formatSize(size)})`;
  yield* log(tool, `Length: ${size}${rounded}${type ? ` [${type}]` : ''}\n`);
  if (tool.has('spider')) {
    yield* log(tool, 'Remote file exists.\n\n');
    return 0;
  }
  const name = tool.value('output-document') ?? unusedName(tool, path);
  const isStdout = name === '-';
  const file = openFile(tool.process, isStdout ? '/dev/stdout' : name, 'write');
  if (typeof file === 'string') {
    yield* tool.process.warn(`${name}: ${fileErrorTexts[file]}\n`);
    return FILE_ERROR;
  }
  yield* log(tool, `Saving to: ‘${isStdout ? 'STDOUT' : name}’\n\n`);
  if (yield* file.write(body)) return FILE_ERROR;
  const result = isStdout ? 'written to stdout' : `‘${name}’ saved`;
  yield* log(tool, `${now(tool)} (--.-KB/s) - ${result} [${size}/${size}]\n\n`);
  return 0;
}

/** Picks a name for the download. If it's taken, appends a number, as in `index.html.1`. */
function unusedName(tool: Tool, path: string): string {
  const base = path.split('/').at(-1) || 'index.html';
  let name = base;
  for (let number = 1; !tool.missing(name); number++) name = `${base}.${number}`;
  return name;
}

function now({ process }: Tool): string {
  return formatRfc3339(process.wallUs).slice(0, 19).replace('T', ' ');
}
