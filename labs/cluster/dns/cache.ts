import { SECOND } from '../kernel/index.ts';
import { optionArgs, type Directive } from './corefile.ts';
import { isInAnyZone, type Answer, type Plugin, type PluginContext } from './plugin.ts';

/** Source: plugin/cache/cache.go `defaultCap`, `maxTTL`, `maxNTTL`, `minTTL` */
const ENTRIES_MAX = 9_984;
const MAX_TTL = { success: 3_600, denial: 1_800 };
const MIN_TTL = 5;

interface Entry {
  readonly answer: Answer;
  readonly untilUs: number;
}

/**
 * Caches positive and negative answers, and rewrites their TTL to the time they have left in the
 * cache. Example: `cache 30 { disable success cluster.local }`.
 *
 * Unlike upstream, failures aren't cached, the capacity is fixed, and a full cache drops its oldest
 * entry.
 *
 * Source: coredns plugin/cache
 */
export function cachePlugin({ process, zones: own }: PluginContext, directive: Directive): Plugin {
  const { args, options } = directive;
  const maxTtl = /^\d+$/.test(args[0] ?? '') ? Number(args[0]) : undefined;
  const named = args.slice(maxTtl === undefined ? 0 : 1);
  const zones = named.length > 0 ? named : own;
  const keepsTtl = optionArgs(directive, 'keepttl') !== undefined;
  const entries = new Map<string, Entry>();
  const isDisabled = (kind: string, name: string): boolean =>
    options.some(({ name: option, args: [which, ...where] }) => {
      return option === 'disable' && which === kind && (!where[0] || isInAnyZone(name, where));
    });
  return (next) =>
    function* (request) {
      const { name, type } = request.question;
      if (!isInAnyZone(name, zones)) return yield* next(request);
      const key = `${type} ${name}`;
      const hit = entries.get(key);
      if (hit && hit.untilUs > process.nowUs) {
        const cached = { ...hit.answer, isAuthoritative: true };
        return keepsTtl
          ? cached
          : withTtl(cached, Math.ceil((hit.untilUs - process.nowUs) / SECOND));
      }
      const answer = yield* next(request);
      const { answers, authority = [], code } = answer;
      const ttls = [...answers, ...authority].map((record) => record.ttl);
      if (code === 'SERVFAIL' || code === 'REFUSED' || ttls.length === 0) return answer;
      const kind = answers.length > 0 ? 'success' : 'denial';
      const [, max = maxTtl ?? MAX_TTL[kind], min = MIN_TTL] = (
        optionArgs(directive, kind) ?? []
      ).map(Number);
      const ttl = Math.min(max, Math.max(min, Math.min(...ttls)));
      const capped = withTtl(answer, ttl);
      if (isDisabled(kind, name)) return capped;
      if (entries.size >= ENTRIES_MAX) entries.delete(entries.keys().next().value!);
      entries.set(key, { answer: capped, untilUs: process.nowUs + ttl * SECOND });
      return capped;
    };
}

function withTtl(answer: Answer, ttl: number): Answer {
  return {
    ...answer,
    answers: answer.answers.map((record) => ({ ...record, ttl })),
    authority: (answer.authority ?? []).map((record) => ({ ...record, ttl })),
  };
}
