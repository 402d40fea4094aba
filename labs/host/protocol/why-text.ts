/* *Why?* as text, for terminal labs and transcripts. */
import type { WhyAnswer, WhyQuery } from './protocol.ts';

/** Parses `SUBJECT [-n NAMESPACE]`, where kubectl's `KIND NAME` is a subject too. */
export function parseWhyQuery(words: readonly string[]): WhyQuery {
  const text = words.join(' ');
  const [flag = '', namespace] = /(?:^| )(?:-n ?|--namespace[ =])(\S+)/.exec(text) ?? [];
  const subject = text.replace(flag, '').trim().replace(/ +/g, '/') || 'command';
  return { subject, ...(namespace && { namespace }) };
}

/** The mechanism, one line for each link, and then one for each cause. */
export function formatWhy({ links, next, summary, wouldStop }: WhyAnswer): string[] {
  if (links.length === 0) return [summary];
  const chain = links.map(({ deadEnd, evidence, parent, text }, at) => {
    const isFork = parent !== undefined && parent !== at - 1;
    const fork = isFork ? `(another reason for ${parent + 1}) ` : '';
    const end = deadEnd ? ` The chain ends here. ${deadEnd}` : '';
    return `${at + 1}. ${fork}${text}${end}${evidence ? `  $ ${evidence.command}` : ''}`;
  });
  const causes = links.flatMap((link) => link.causes ?? []).map(({ text }) => `Cause: ${text}`);
  const limit = wouldStop ? [`What would stop it: ${wouldStop.text}`] : [];
  return [summary, ...chain, ...limit, ...causes, ...next.map((text) => `Next: ${text}`)];
}
