/* Splits a code block into the commands that a reader would enter one at a time. */
import { parseScript } from '../shell/bash/syntax.ts';
import { LabFileError, type Command } from './markdown-lab.ts';
import { dedent, straightenShell, straightenYaml } from './text.ts';

/** Not counting here-documents. A command is parsed again for each line, which is slow. */
const COMMAND_LINES_MAX = 100;

const TOOLS = 'kubectl|kubeadm|etcdctl|etcdutl|crictl|systemctl|journalctl|ssh|apt-get|curl|helm';
const CLUSTER_TOOL = String.raw`(?:sudo |\w+=\S* )*(?:${TOOLS}) `;
/** `$ `, or a prompt with a user and host, such as `root@cp-1:~# ` or `[root@cp-1 ~]# `. */
export const PROMPT = /^ *(?:\$|\[?[\w.-]+@[\w.-]+(?:[: ][^\s$#]*)? ?[$#])(?: +|$)/;
/** A bare `#` usually starts a comment, so it's a prompt only in front of a cluster tool. */
const ROOT_PROMPT = new RegExp(`^# (?=${CLUSTER_TOOL})`);
const STARTS_WITH_TOOL = new RegExp(`^${CLUSTER_TOOL}`);
const ASSIGNMENT = /^ *(?:export )?\w+=\S*$/gm;
const HERE_DOCUMENT = /(?<!<)<<-? *['"\\]?([\w.-]+)/;

/** For a block without a language: whether it holds commands rather than output. */
export function looksLikeCommands(code: string): boolean {
  const first = firstLineOf(code.replaceAll(ASSIGNMENT, ''));
  return PROMPT.test(first) || startsWithClusterTool(first);
}

/**
 * The hosts in a block's prompts, such as `root@cp-1:~#`, with undefined for a plain `$`. Empty if
 * the block opens or closes an ssh session, which then decides where its commands run.
 */
export function findPromptHosts(code: string): (string | undefined)[] {
  const prompts = code.split('\n').filter((line) => PROMPT.test(line));
  const typed = prompts.map((line) => ({ line: 0, text: line.replace(PROMPT, '') }));
  if (typed.some((one) => isLogin(one) || /^(?:exit|logout)\b/.test(one.text))) return [];
  return [...new Set(prompts.map((line) => /^ *\[?[\w.-]+@([\w-]+)/.exec(line)?.[1]))];
}

export function startsWithClusterTool(line: string): boolean {
  return STARTS_WITH_TOOL.test(line.replace(PROMPT, '').trimStart());
}

/**
 * For a `console` block, which many docs also use for bare output: whether it has no prompt, and
 * starts with something that can't be a command, such as a table's header or a log line.
 */
export function looksLikeOutput(code: string): boolean {
  const hasPrompt = code.split('\n').some((line) => PROMPT.test(line) || ROOT_PROMPT.test(line));
  return !hasPrompt && /^(?:[A-Z\d]\w*\b(?!=)|[+|]|\[\w|\S+: )/.test(firstLineOf(code));
}

function firstLineOf(code: string): string {
  return (code.split('\n').find((line) => !isBlankOrComment(line)) ?? '').trimStart();
}

/**
 * @param firstLine the line of the file on which `code` starts
 * @param isTranscript true for a `console` block, where `#` can be the root user's prompt
 */
export function splitCommands(code: string, firstLine: number, isTranscript = false): Command[] {
  const lines = splitLines(code, isTranscript);
  if (PROMPT.test(lines.find((line) => !isBlankOrComment(line)) ?? '')) {
    return split(lines, firstLine, true);
  }
  const commands = split(lines, firstLine, false);
  return commands.some(({ text }) => PROMPT.test(text)) ? split(lines, firstLine, true) : commands;
}

export function splitLines(code: string, isTranscript: boolean): string[] {
  return dedent(code.split('\n')).map((line) =>
    isTranscript ? line.replace(ROOT_PROMPT, '$$ ') : line,
  );
}

/** True for `ssh HOST` without a command, which opens a shell on that host. */
export function isLogin({ text }: Command): boolean {
  return /^ssh(?: +-[A-Za-z])* +[\w@.-]+(?: +#.*)?$/.test(text);
}

/** A hidden shell has no terminal, so the lines after a login would run on the wrong host. */
export function refuseLogins(commands: readonly Command[], advice: string): void {
  const login = commands.find(isLogin);
  if (login) throw new LabFileError(login.line, `\`${login.text}\` can’t log in here. ${advice}`);
}

/** With prompts, a line that has none and doesn't continue a command is sample output. */
function split(lines: readonly string[], firstLine: number, hasPrompts: boolean): Command[] {
  const commands: Command[] = [];
  for (let at = 0; at < lines.length;) {
    const first = hasPrompts ? lines[at]!.replace(PROMPT, '') : lines[at]!;
    if (isBlankOrComment(first) || (hasPrompts && first === lines[at])) {
      at++;
      continue;
    }
    const following = lines.slice(at + 1).map((line) => (hasPrompts ? withoutPs2(line) : line));
    const command = readCommand([first.trimStart(), ...following], firstLine + at);
    commands.push(command);
    at += command.text.split('\n').length;
  }
  return commands;
}

/**
 * Takes lines until bash would stop prompting for more.
 *
 * @param mask replaces any placeholders before the text is parsed
 */
export function readCommand(
  lines: readonly string[],
  line: number,
  mask = (text: string): string => text,
): Command {
  const taken: string[] = [];
  for (let count = 0; count < COMMAND_LINES_MAX; count++) {
    // A space after a continuation's backslash is invisible, and never intended.
    const next = straightenShell(lines[taken.length]!).trimEnd();
    taken.push(next);
    taken.push(...readHereDocument(next, lines.slice(taken.length)));
    const text = taken.join('\n');
    if (isComplete(mask(text))) return { line, text };
    if (taken.length === lines.length) return { line, text, isUnfinished: true };
  }
  const advice = 'Close its quotes, or move it to a script file.';
  throw new LabFileError(line, `This command is over ${COMMAND_LINES_MAX} lines long. ${advice}`);
}

/** The body and closing delimiter of the here-document that `opener` starts, if any. */
function readHereDocument(opener: string, rest: readonly string[]): string[] {
  const delimiter = HERE_DOCUMENT.exec(opener)?.[1];
  const end = delimiter === undefined ? -1 : rest.findIndex((line) => line.trim() === delimiter);
  return end === -1 ? [] : [...rest.slice(0, end).map(straightenYaml), delimiter!];
}

/** Whether bash would run this text instead of prompting for more. */
export function isComplete(text: string): boolean {
  const { kind } = parseScript(text);
  // The parser rejects a `{` that only comments follow, although its commands may come next.
  if (kind === 'error') return parseScript(text.replaceAll(/\s#.*/g, '')).kind !== 'incomplete';
  if (kind !== 'incomplete') return true;
  // A here-document's delimiter only counts once a newline follows it.
  return text.includes('<<') && !text.endsWith('\\') && parseScript(`${text}\n`).kind === 'script';
}

export function withoutPs2(line: string): string {
  return line.replace(/^>(?: |$)/, '');
}

export function isBlankOrComment(line: string): boolean {
  return /^\s*(?:#|$)/.test(line);
}
