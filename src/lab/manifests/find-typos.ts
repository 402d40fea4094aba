import { codeSpan } from '../widgets/code-span.ts';

/** Each matches only where YAML expects syntax, so the same characters in a value are fine. */
const TYPOS: readonly (readonly [pattern: RegExp, problem: string])[] = [
  [/^```/, 'is a Markdown code fence. Delete it.'],
  [/^\t+[\w"'-]/, 'is indented with a tab. YAML needs spaces.'],
  [/^ *(?:-|(?:- )?[\w./-]+:)?\u00a0/, 'has a non-breaking space. Retype it as a normal one.'],
  [/^ *(?:- |(?:- )?[\w./-]+: +)[“‘].*[”’]$/, 'has smart quotes, which become part of the value.'],
];

/** Names what a wiki or a word processor did to a manifest. kubectl's own errors don't. */
export function findTypos(name: string, text: string): string[] {
  const lines = text.split('\n');
  return TYPOS.flatMap(([pattern, problem]) => {
    const at = lines.findIndex((line) => pattern.test(line));
    return at === -1 ? [] : [`Line ${at + 1} of ${codeSpan(name)} ${problem}`];
  });
}
