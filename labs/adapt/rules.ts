/* Turns the decisions about each line into the `commands` rules that make the reader agree. */
import { isBlankOrComment } from '../markdown/commands.ts';
import { readPrompt, withRootPrompts } from '../markdown/settings/rules.ts';
import type { Block } from './blocks.ts';
import { cutAtCredential } from './credentials.ts';
import type { PlannedCommand } from './entry.ts';

type Decision = Pick<PlannedCommand, 'line' | 'text' | 'manual' | 'on' | 'waitSeconds'>;
type Effect = Readonly<Record<string, string | number | undefined>>;

interface Line {
  readonly text: string;
  readonly effect: Effect;
}

/** A match is longer only where that tells two lines apart. */
const MATCH_LENGTH_MAX = 60;

export function makeRules(
  blocks: readonly Block[],
  decisions: readonly Decision[],
  prompts: readonly string[],
): Effect[] {
  const byLine = new Map(decisions.map((one) => [one.line, one]));
  const lines = blocks
    .flatMap((block) => describeLines(block, byLine, prompts))
    .map((line) => ({ ...line, key: JSON.stringify(line.effect) }));
  const rules = new Map<string, Effect>();
  for (const line of lines.filter(({ key }) => key !== '{}')) {
    const { effect, key } = line;
    const text = cutAtCredential(line.text);
    const matching = (start: string): typeof lines =>
      lines.filter((other) => other.text.startsWith(start));
    const short =
      text.length > MATCH_LENGTH_MAX
        ? text.slice(0, MATCH_LENGTH_MAX).replace(/\s+\S*$/, '')
        : text;
    const match = [short.replace(/(?<=\S)\s+\\$/, ''), text].find((start) =>
      matching(start).every((other) => other.key === key),
    );
    const occurrence = match === undefined ? matching(text).indexOf(line) + 1 : undefined;
    const rule = { match: match ?? text, occurrence, ...effect };
    rules.set(JSON.stringify(rule), rule);
  }
  return [...rules.values()];
}

/** Goes through a block as settings/apply.ts does, and adds `as` wherever that would differ. */
function describeLines(
  block: Block,
  decisions: ReadonlyMap<number, Decision>,
  prompts: readonly string[],
): Line[] {
  const { codeLine, fence } = block;
  let end = 0;
  const lines = withRootPrompts(block).map((code, at) => {
    const [decision, isInside] = [decisions.get(codeLine + at), at < end];
    if (decision) end = at + decision.text.split('\n').length;
    return { ...readPrompt(code, prompts), decision, isInside };
  });
  const isPrompted = lines.some(
    ({ decision, isInside, prompt, text }) =>
      prompt !== undefined && !isInside && (decision || isBlankOrComment(text)),
  );
  let declared: string | undefined;
  let isShell = fence?.isShell;
  return lines.map(({ decision, isInside, prompt, text }) => {
    if (isInside || fence === undefined) return { text, effect: {} };
    const hasPrompt = isShell === true && prompt !== undefined;
    if (hasPrompt || (isPrompted && declared === 'command')) declared = undefined;
    if (isBlankOrComment(text)) return { text, effect: {} };
    const usual = hasPrompt || (fence.hasCommands && !isPrompted) ? 'command' : 'output';
    const wanted = decision ? 'command' : 'output';
    const as = wanted === (declared ?? usual) ? undefined : wanted;
    declared = as ?? declared;
    isShell ||= as === 'command';
    const { manual, on, waitSeconds } = decision ?? {};
    return { text, effect: { as, on, wait: waitSeconds, manual } };
  });
}
