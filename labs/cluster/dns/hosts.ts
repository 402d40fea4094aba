import { fileReaderOf } from '../machine/index.ts';
import { optionArgs, toFqdn, type Directive } from './corefile.ts';
import {
  addressOfReverse,
  fallsThrough,
  isInAnyZone,
  isIPv4,
  SERVFAIL,
  type Plugin,
  type PluginContext,
} from './plugin.ts';

const DEFAULT_TTL = 3_600;

/**
 * The hosts plugin answers from entries in the Corefile and in a hosts file. The lab reads that
 * file only once. Without `fallthrough`, queries for any other name in the plugin's zones fail.
 *
 * Source: coredns plugin/hosts
 */
export function hostsPlugin({ process, zones: own }: PluginContext, directive: Directive): Plugin {
  const [path = '/etc/hosts', ...named] = directive.args;
  const zones = named.length > 0 ? named : own;
  const lines = (fileReaderOf(process).files.read(path) ?? '').split('\n');
  const entries = [
    ...directive.options.map(({ name, args }) => [name, ...args]),
    ...lines.map((line) => line.replace(/#.*/, '').trim().split(/\s+/)),
  ]
    .flatMap(([address = '', ...hosts]) => hosts.map((host) => ({ address, host: toFqdn(host) })))
    .filter(({ address }) => isIPv4(address) || address.includes(':'))
    .filter(({ host }) => isInAnyZone(host, zones));
  const ttl = Number(optionArgs(directive, 'ttl')?.[0] ?? DEFAULT_TTL);
  const reversible = optionArgs(directive, 'no_reverse') ? [] : entries;
  return (next) =>
    function* (request) {
      const { name, type } = request.question;
      let values: string[];
      if (type === 'PTR') {
        const wanted = addressOfReverse(name);
        values = reversible.filter(({ address }) => address === wanted).map(({ host }) => host);
        if (values.length === 0) return yield* next(request);
      } else {
        if (!isInAnyZone(name, zones)) return yield* next(request);
        const found = entries.filter(({ host }) => host === name).map(({ address }) => address);
        if (found.length === 0)
          return fallsThrough(directive, name) ? yield* next(request) : SERVFAIL;
        values = found.filter((address) => type === (isIPv4(address) ? 'A' : 'AAAA'));
      }
      const answers = values.map((data) => ({ name, type, ttl, data }));
      return { code: 'NOERROR', isAuthoritative: true, answers };
    };
}
