/* Tells from a query's wording what sort of answer it wants, whatever its subject. */
import { isStopWord, splitWords } from './terms.ts';

export type Need = 'definition' | 'explanation' | 'procedure' | 'fix' | 'any';

export interface Intent {
  readonly need: Need;
  /** Whether the reader wants to do something in a lab, rather than read about it. */
  readonly wantsLab: boolean;
  /** Whether it reports trouble without saying what's affected. */
  readonly isCryForHelp: boolean;
}

/** Matches any of these whole words or phrases, which are separated by commas. */
function anyOf(list: string): RegExp {
  return new RegExp(`\\b(?:${list.trim().split(/,\s+/).join('|')})\\b`);
}

const TROUBLE = anyOf(`
not, no, cannot, cant, wont, dont, doesnt, isnt, unable, never, nothing, fail(?:s|ed|ing)?,
errors?, stuck, hang(?:s|ing)?, hung, broken?, crash\\w*, (?<!(?:shut|scale|tear) )down, refused,
denied, forbidden, unauthorized, unreachable, unavailable, unhealthy, unresponsive, pending,
evicted, killed, slow, timeout, (?:timed|times|timing) out, keeps? \\w+ing, restarting, stopped,
wrong, help, urgent, emergency, sos, too long, forever, debug\\w*, troubleshoot\\w*, fix
`);
/** The words of a cry for help. Unlike "Pending" or "etcd", they name no symptom or component. */
const VAGUE = anyOf(`
kubernetes, k8s, cluster, prod, production, app, application, site, everything, anything,
something, work(?:s|ed|ing)?, suddenly, anymore, now, need, went, start, whole, entire,
completely, totally, idea, know, outage, problem, issue, help, urgent, emergency, sos, broken?,
down, wrong, not, nothing, stopped, fix, debug, fail(?:s|ed|ing)?, crashed
`);

/** The first match wins, so a question about a failure isn't taken for a report of one. */
const NEEDS: readonly (readonly [wording: RegExp, need: Need])[] = [
  [anyOf('what (?:\\w+ )?happens?, what if, how long, how many, ^if, ^when'), 'explanation'],
  [anyOf('^define, definition, meaning, what does .+ (?:mean|stand for)'), 'definition'],
  [anyOf('^(?:will|would|do|does|can(?! not)|should) .+ (?:if|when)'), 'explanation'],
  [anyOf('^what ?(?:is|are|s) (?!.*(?:wrong|caus|reason|fix|way|my ))\\w+'), 'definition'],
  [TROUBLE, 'fix'],
  [anyOf('how to, how (?:do|can|should) (?:i|we|you), steps, procedure, way to'), 'procedure'],
  [
    anyOf(
      'what exactly, which is which, same thing, eli5, ^explain, differ\\w*, vs, versus, relat(?:e[sd]?|ion\\w*)',
    ),
    'definition',
  ],
  [anyOf('^(?:how|why|where|what|which|who|can|does|do|is|are|should|will)'), 'explanation'],
];
const LAB = anyOf(`
(?<!(?:home|my) )labs?, hands on, (?<!(?:best|good|bad|common|in) )practi[cs]e, exercises?,
interactive, rehears(?:e|al)
`);

export function readIntent(query: string): Intent {
  const words = splitWords(query).map(({ value }) => value);
  const text = words.join(' ');
  const need = NEEDS.find(([wording]) => wording.test(text))?.[1] ?? 'any';
  const isVague = (word: string): boolean => isStopWord(word) || VAGUE.test(word);
  return {
    need,
    wantsLab: LAB.test(text),
    isCryForHelp: need === 'fix' && words.every(isVague),
  };
}
