import { candidatesFor, lookUpHost, type RecordType } from '../../cluster/net/dns/index.ts';
import type { Process, Program, Task } from '../../cluster/kernel/index.ts';
import { warnOfResolverFiles } from '../resolver-notices.ts';
import {
  queryServers,
  isAddress,
  recordTypes,
  resolverOf,
  reverseName,
  type ServerResponse,
} from './query.ts';

/** `nslookup NAME [SERVER]`. Source: bind9 bin/dig/nslookup.c */
export const nslookup: Program = function* (process, argv) {
  yield* warnOfResolverFiles(process, 'nslookup');
  const words = argv.slice(1);
  const options = words.filter((word) => word.startsWith('-'));
  const [name, given] = words.filter((word) => !word.startsWith('-'));
  const wanted = options
    .map((option) => /^-(?:query|querytype|type|q|ty)=(\w+)$/i.exec(option)?.[1]?.toUpperCase())
    .find((type) => type !== undefined);
  const type = recordTypes.find((one) => one === wanted);
  if (name === undefined) {
    yield* process.warn('nslookup: interactive mode is not part of this lab; specify a host\n');
    return 1;
  }
  if (wanted !== undefined && type === undefined) {
    yield* process.print(`unknown query type: ${wanted}\n`);
    return 1;
  }
  const config = resolverOf(process);
  let servers = config.servers;
  if (given !== undefined) {
    const found = yield* lookUpHost(process, given);
    if (typeof found === 'string') {
      yield* process.print(`nslookup: couldn't get address for '${given}': not found\n`);
      return 1;
    }
    servers = found.slice(0, 1);
  }
  if (isAddress(name)) return yield* show(process, servers, [reverseName(name)], 'PTR', given);
  return yield* show(process, servers, candidatesFor(name, config), type, given);
};

/** Tries each candidate name from the search list until one exists, and prints the result. */
function* show(
  process: Process,
  servers: readonly string[],
  names: readonly string[],
  type: RecordType | undefined,
  given: string | undefined,
): Task<number> {
  let last: ServerResponse | undefined;
  for (const name of names) {
    last = yield* queryServers(process, servers, name, type ?? 'A');
    if (last === undefined) return 1;
    if (last.response.code === 'NOERROR') break;
  }
  const { response, server } = last!;
  if (type !== 'PTR') {
    yield* process.print(`Server:\t\t${given ?? server}\nAddress:\t${server}#53\n\n`);
  }
  const { code, question } = response;
  const plain = question.name.replace(/\.$/, '');
  if (code !== 'NOERROR') {
    yield* process.print(`** server can't find ${plain}: ${code}\n\n`);
    return 1;
  }
  const also =
    type === undefined ? yield* queryServers(process, [server], question.name, 'AAAA') : undefined;
  const answers = [...response.answers, ...(also?.response.answers ?? [])];
  if (!response.isAuthoritative) yield* process.print('Non-authoritative answer:\n');
  if (answers.length === 0) {
    yield* process.print(`*** Can't find ${plain}: No answer\n`);
  }
  for (const { data, name, type: kind } of answers) {
    const owner = name.replace(/\.$/, '');
    if (kind === 'A' || kind === 'AAAA')
      yield* process.print(`Name:\t${owner}\nAddress: ${data}\n`);
    else if (kind === 'PTR') yield* process.print(`${owner}\tname = ${data}\n`);
    else if (kind === 'CNAME') yield* process.print(`${owner}\tcanonical name = ${data}\n`);
    else if (kind === 'SRV') yield* process.print(`${owner}\tservice = ${data}\n`);
    else yield* process.print(`${owner}\t${data}\n`);
  }
  yield* process.print('\n');
  return 0;
}
