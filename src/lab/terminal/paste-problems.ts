const DASH = 'Retype it as `-` or `--`.';
const SPACE = 'Retype it as a normal space.';

/** What word processors, wikis and chat apps put into commands. */
const LOOKALIKES: readonly (readonly [pattern: RegExp, name: string, fix: string])[] = [
  [/[“”„]/, 'a smart quote', 'Retype it as `"`.'],
  [/[‘’‚]/, 'a smart quote', "Retype it as `'`."],
  [/–/, 'an en dash', DASH],
  [/—/, 'an em dash', DASH],
  [/[\u2010\u2011\u2212]/, 'a typographic hyphen', DASH],
  [/[\u00a0\u2007\u202f]/, 'a non-breaking space', SPACE],
  [/[\u200b\ufeff]/, 'a zero-width space', 'Delete it.'],
];

/** Explains each character in a pasted command that the shell won't read as intended. */
export function findPasteProblems(command: string): string[] {
  // Inside real quotes or a comment, these characters are just text.
  const code = command.replace(/'[^']*'|"[^"]*"|(?:^| )#.*/gm, '""');
  const problems = /^[ \t]*\$[ \u00a0]/m.test(code)
    ? ['The leading `$` is a shell prompt, not part of the command. Remove it.']
    : [];
  for (const [pattern, name, fix] of LOOKALIKES) {
    const match = pattern.exec(code);
    if (match === null) continue;
    const [character] = match;
    const hex = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
    const word = /[\w./=-]+$/.exec(code.slice(Math.max(0, match.index - 30), match.index))?.[0];
    const found = /\p{P}|\p{S}/u.test(character)
      ? `(\`${character}\`, U+${hex})`
      : `(U+${hex})${word === undefined ? '' : ` after \`${word}\``}`;
    problems.push(`The pasted command contains ${name} ${found}. ${fix}`);
  }
  return problems;
}
