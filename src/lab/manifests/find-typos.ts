import { codeSpan } from '../../ui/code-span.ts';

/**
 * Each pattern matches only where YAML expects syntax, so these characters are fine inside a value.
 */
const TYPOS: readonly (readonly [pattern: RegExp, problem: string])[] = [
  [/^```/, 'is a Markdown code fence. Delete it.'],
  [/^\t+[\w"'-]/, 'is indented with a tab. YAML needs spaces.'],
  [/^ *(?:-|(?:- )?[\w./-]+:)?\u00a0/, 'has a non-breaking space. Retype it as a normal one.'],
  [/^ *(?:- |(?:- )?[\w./-]+: +)[“‘].*[”’]$/, 'has smart quotes, which become part of the value.'],
];

/**
 * Reports damage from pasting a manifest out of a wiki or word processor, which kubectl's errors
 * don't explain.
 */
export function findTypos(name: string, text: string): string[] {
  const lines = text.split('\n');
  return TYPOS.flatMap(([pattern, problem]) => {
    const at = lines.findIndex((line) => pattern.test(line));
    return at === -1 ? [] : [`Line ${at + 1} of ${codeSpan(name)} ${problem}`];
  });
}
