import type { DnsRecord } from '../net/dns/index.ts';
import { SECOND } from '../kernel/index.ts';
import { optionArgs, type Directive } from './corefile.ts';
import { isInAnyZone, type Answer, type Plugin, type PluginContext } from './plugin.ts';

/** Shuffles the records of each answer. Source: coredns plugin/loadbalance `round_robin` */
export function loadbalancePlugin(): Plugin {
  return (next) =>
    function* (request) {
      const answer = yield* next(request);
      if (answer.answers.length < 2) return answer;
      // Keep CNAME records ahead of the addresses they resolve to.
      const left = answer.answers.filter(({ type }) => type !== 'CNAME');
      const answers = answer.answers.filter(({ type }) => type === 'CNAME');
      while (left.length > 0) {
        answers.push(...left.splice(request.random.int(0, left.length), 1));
      }
      return { ...answer, answers };
    };
}

/**
 * Logs each query, for example:
 *
 *     [INFO] 10.244.1.5:41372 - 7 "A IN web. udp 21 false 512" NXDOMAIN qr,rd,ra 96 0.0002s
 *
 * Source: coredns plugin/log `CommonLogFormat`
 */
export function logPlugin({ process }: PluginContext, directive: Directive): Plugin {
  const zones = directive.args.filter((arg) => !arg.includes('{'));
  const classes = optionArgs(directive, 'class') ?? ['all'];
  return (next) =>
    function* (request) {
      const answer = yield* next(request);
      const { from, id, question, startUs } = request;
      if (zones.length > 0 && !isInAnyZone(question.name, zones)) return answer;
      if (!classes.includes('all') && !classes.includes(classOf(answer))) return answer;
      const asked = 12 + sizeOfName(question.name) + 4;
      const records = [...answer.answers, ...(answer.authority ?? [])];
      const size = asked + records.map(sizeOfRecord).reduce((sum, bytes) => sum + bytes, 0);
      const flags = answer.isAuthoritative ? 'qr,aa,rd' : 'qr,rd,ra';
      const took = ((process.nowUs - startUs) / SECOND).toFixed(9);
      const what = `"${question.type} IN ${question.name} udp ${asked} false 512"`;
      const how = `${answer.code} ${flags} ${size} ${took}s`;
      yield* process.print(`[INFO] ${from.address}:${from.port} - ${id} ${what} ${how}\n`);
      return answer;
    };
}

function classOf({ answers, code }: Answer): 'success' | 'denial' | 'error' {
  if (code === 'SERVFAIL' || code === 'REFUSED') return 'error';
  return answers.length > 0 ? 'success' : 'denial';
}

/** Logs errors from later plugins. Source: coredns plugin/errors */
export function errorsPlugin({ process }: PluginContext): Plugin {
  return (next) =>
    function* (request) {
      const answer = yield* next(request);
      if (answer.fault !== undefined) {
        const { name, type } = request.question;
        yield* process.print(`[ERROR] plugin/errors: 2 ${name} ${type}: ${answer.fault}\n`);
      }
      return answer;
    };
}

/** The wire size in bytes: each label has a length byte, and a zero byte ends the name. */
function sizeOfName(name: string): number {
  return name === '.' ? 1 : name.length + 1;
}

/** Source: RFC 1035 3.2.1, 3.3.13 */
function sizeOfRecord({ data, name, type }: DnsRecord): number {
  const head = sizeOfName(name) + 10;
  if (type === 'A') return head + 4;
  const names = data.split(' ').filter((word) => word.endsWith('.'));
  const bytes = names.map(sizeOfName).reduce((sum, one) => sum + one, 0);
  return head + bytes + (type === 'SOA' ? 20 : type === 'SRV' ? 6 : 0);
}
