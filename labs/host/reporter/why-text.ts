/* *Why?* as text, for terminal labs and transcripts. */
import { formatTime } from '../../observers/why/finding.ts';
import type { WhyAnswer } from '../protocol/protocol.ts';

/** The mechanism, one line for each link, and then one for each cause. */
export function formatWhy(answer: WhyAnswer): string[] {
  const { asOfUs, since } = answer;
  return [
    ...(asOfUs === undefined ? [] : [`As of ${formatTime(asOfUs)}:`]),
    ...formatChain(answer),
    ...(since ? [since] : []),
  ];
}

function formatChain({ links, next, summary, wouldStop }: WhyAnswer): string[] {
  if (links.length === 0) return [summary];
  const chain = links.map(({ deadEnd, evidence, parent, text }, at) => {
    const isFork = parent !== undefined && parent !== at - 1;
    const fork = isFork ? `(another reason for ${parent + 1}) ` : '';
    const end = deadEnd ? ` The chain ends here. ${deadEnd}` : '';
    return `${at + 1}. ${fork}${text}${end}${evidence ? `  $ ${evidence.command}` : ''}`;
  });
  const label = wouldStop ? 'Despite' : 'Cause';
  const causes = links.flatMap((link) => link.causes ?? []).map(({ text }) => `${label}: ${text}`);
  const limit = wouldStop ? [`What would stop it: ${wouldStop.text}`] : [];
  return [summary, ...chain, ...limit, ...causes, ...next.map((text) => `Next: ${text}`)];
}
