/* Recognizes the prompts that the reader doesn't know without being told. */
import { isBlankOrComment, PROMPT, startsWithClusterTool } from '../markdown/commands.ts';
import { mightBeCommand } from '../markdown/missed-commands.ts';
import { withRootPrompts } from '../markdown/settings/rules.ts';
import type { Block } from './blocks.ts';
import type { Guesses } from './guesses.ts';

const OTHER_PROMPT = new RegExp(
  String.raw`^(?:\([\w./:|-]+\) ?)?(?:\[[^\]]{1,60}\] ?[$#%]|[\w.@:~/-]+(?: ~\S*)? ?[$%]|` +
    String.raw`[\w.@:~/-]+[#>]|\S*[~/]\S* #|(?:\w+@)?<[\w-]+>(?:[: ][~/]\S*)? ?[$#]|` +
    String.raw`PS [^>]*>|➜ +~\S*|\$>|[$%>❯➜λ])(?= )`,
);
/** A comment that happens to mention an option. */
const ENGLISH = /^[^'"|]* (?:the|same|this|as|from) /;
const PLAIN_LANGUAGE =
  /^(?:text|txt|none|plain(?:text)?|cli|cmd|command\w*|shell\S*|fish|kubectl)\b/i;

/** False for a block in a language such as YAML. */
export function mayHoldCommands({ code, fence, info }: Block): boolean {
  if (fence === undefined) return false;
  return fence.isShell || PLAIN_LANGUAGE.test(info) || /^(?:\$ )?(?:kubectl |cat <<)/.test(code);
}

/** Whether `#` is root's prompt in this block. Next to other commands, it starts a comment. */
export function hasRootPrompts(block: Block): boolean {
  const lines = withRootPrompts(block).filter((line) => line.trim() !== '');
  const isBare = (line: string, at: number): boolean =>
    !line.startsWith('$ ') && mightBeCommand(line) && !lines[at - 1]?.endsWith('\\');
  const isPrompted = (line: string): boolean =>
    line.startsWith('# ') && mightBeCommand(line.slice(2)) && !ENGLISH.test(line);
  return isPrompted(block.code.trimStart().split('\n')[0]!) && lines.some(isPrompted)
    ? !lines.some(isBare) && !/^\s*\$ /m.test(block.code)
    : false;
}

export function findPrompts(blocks: readonly Block[], guesses: Guesses): string[] {
  const firstLines = new Map<string, number>();
  const hasBareCommands = blocks.some(
    ({ code }) => /^[a-z]/.test(code) && startsWithClusterTool(code) && !PROMPT.test(code),
  );
  for (const block of blocks.filter(mayHoldCommands)) {
    const lines = withRootPrompts(block).map((line) => line.trim());
    // Where commands have no prompts, a block without output was commented out.
    const isDisabled = hasBareCommands && lines.every(isBlankOrComment);
    if (!isDisabled && hasRootPrompts(block) && !firstLines.has('#'))
      firstLines.set('#', block.codeLine);
    for (const [at, line] of lines.entries()) {
      const prompt = PROMPT.test(line) ? undefined : OTHER_PROMPT.exec(line)?.[0];
      // Further down, `>` is bash's prompt for the rest of a command.
      if (prompt === undefined || firstLines.has(prompt) || (prompt === '>' && at > 0)) continue;
      const isCommand = /^[a-z][\w.:~/-]*[#$]$/.test(prompt) && at === 0;
      if (isCommand || mightBeCommand(line.slice(prompt.length))) {
        firstLines.set(prompt, block.codeLine + at);
      }
    }
  }
  return [...firstLines].flatMap(([subject, line]) => {
    const guess = { id: `prompt:${subject}`, line, subject, reason: 'A command follows it.' };
    return guesses.confirm({ ...guess, kind: 'prompt' }, 'A prompt', 'Not a prompt') ? subject : [];
  });
}

export function findPromptHost(prompt: string | undefined): string | undefined {
  const name = /^(?:\(.*?\) ?)?[[<]?(?:[^@]*@)?(\w[\w.-]*)/.exec(prompt ?? '')?.[1];
  return /^(?:PS|(?:ba|z)?sh(?:-[\d.]+)?|root)$/.test(name ?? '') ? undefined : name;
}
