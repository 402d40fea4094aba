/* Reads a question from what was typed. It loads with the lab, unlike the rules. */
import { SECOND } from '../../cluster/kernel/index.ts';
import { parseWhyLine } from '../../shell/why-line.ts';
import type { WhyQuery } from '../protocol/protocol.ts';

const AT = /(?:^| )--at[ =](?:(\d+):)?(\d+):([0-5]\d)(?= |$)/;

/** Parses `SUBJECT [-n NAMESPACE] [--at MM:SS]`, where kubectl's `KIND NAME` is a subject too. */
export function parseWhyQuery(words: readonly string[]): WhyQuery {
  const text = words.join(' ');
  const [flag = '', namespace] = /(?:^| )(?:-n ?|--namespace[ =])(\S+)/.exec(text) ?? [];
  const [time = '', hours = 0, minutes, seconds] = AT.exec(text) ?? [];
  // The end of that second, to include everything that an answer dates to it.
  const atUs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds) + 1) * SECOND - 1;
  const subject = text.replace(time, '').replace(flag, '').trim().replace(/ +/g, '/') || 'command';
  return { subject, ...(namespace && { namespace }), ...(time && { atUs }) };
}

/** The question that a command line asked, if it was `why`. */
export function findWhyQuery(line: string, code: number): WhyQuery | undefined {
  const words = parseWhyLine(line, code);
  return words && parseWhyQuery(words);
}
