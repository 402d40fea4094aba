/**
 * Guesses the settings that make an existing runbook run in the lab, and adds them to its
 * frontmatter. The reader only applies settings, so these guesses may change in any release.
 *
 * plan.ts runs the stages in order: find the commands (prompts.ts, find-commands.ts, tabs.ts), bind
 * values (uses.ts, proposals.ts, values.ts), set aside what can't run (manual-steps.ts), pick hosts
 * (hosts.ts), set aside what shouldn't run (misleading-steps.ts), and add what the runbook assumes
 * (setup.ts, upgrade.ts). Nothing is executed: inventory.ts and subcommands.ts say what the lab
 * has. Each decision goes through guesses.ts, where the author's choice can replace it.
 */
import { readFrontmatter } from '../markdown/frontmatter.ts';
import { LabFileError, LINES_MAX, readLabFile } from '../markdown/index.ts';
import { decodeLabFile, normalizeText } from '../markdown/text.ts';
import { addSettings, copyStraySettings } from './edit-frontmatter.ts';
import { Guesses, type Guess } from './guesses.ts';
import { planSettings } from './plan.ts';

export { cutAtCredential } from './credentials.ts';
export type { Guess };

/**
 * Returns a file that already has `quorate:` settings as it is, since even a missing rule may be
 * its author's edit. Throws a `LabFileError` if the file or the result can't be read as a lab.
 *
 * @param choices the author's value for some of the guesses, by their `id`
 */
export function adaptRunbook(
  text: string,
  choices: Readonly<Record<string, string>> = {},
): { text: string; guesses: Guess[] } {
  const plain = normalizeText(decodeLabFile(new TextEncoder().encode(text)));
  if (plain.trim() === '') throw new LabFileError(1, 'The file is empty.');
  const lines = plain.split('\n');
  const own = readFrontmatter(lines);
  if (own.settings || lines.length > LINES_MAX) {
    // This throws the reader's own message for a mistake, or for a file that is too long.
    read(text);
    return { text, guesses: [] };
  }
  const { lineCount } = own;
  const copied = lineCount === 0 ? copyStraySettings(plain) : '';
  const frontmatter = copied ? readFrontmatter(`---\n${copied}---`.split('\n')) : own;
  const guesses = new Guesses(choices);
  const additions = frontmatter.settings
    ? undefined
    : planSettings(lines, { ...frontmatter, lineCount }, guesses);
  const adapted = addSettings(text, lineCount, copied, additions);
  checkResult(adapted, lines.length);
  return { text: adapted, guesses: guesses.list() };
}

function read(text: string): void {
  readLabFile(new TextEncoder().encode(text), '');
}

/** Reports a mistake with its line in the original, since the author never sees the result. */
function checkResult(adapted: string, originalLineCount: number): void {
  try {
    read(adapted);
  } catch (error) {
    if (!(error instanceof LabFileError)) throw error;
    const line = error.line - (normalizeText(adapted).split('\n').length - originalLineCount);
    const context = line < 1 ? 'The settings can’t be added. ' : '';
    throw new LabFileError(Math.max(1, line), context + error.message);
  }
}
