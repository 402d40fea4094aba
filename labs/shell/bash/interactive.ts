import {
  after,
  Condition,
  limitMessage,
  MILLISECOND,
  select,
  type Task,
  type Terminal,
} from '../../cluster/kernel/index.ts';
import { notePrompt } from '../../cluster/machine/index.ts';
import { LineEditor, type EditResult } from '../editor/index.ts';
import { rewindable } from '../open.ts';
import type { Language } from './language.ts';
import { defaultPromptOf, expandPrompt } from './prompt.ts';
import type { Shell } from './shell.ts';
import { notifyJobs } from './spawn.ts';
import { Unwind } from './unwind.ts';

/** Runs the prompt loop until `exit` or ^D, and returns the shell's exit status. */
export function* runInteractive(shell: Shell, terminal: Terminal): Task<number> {
  const { process } = shell;
  const interrupted = new Condition();
  process.onSignal('SIGINT', () => interrupted.notify());
  for (const signal of ['SIGTERM', 'SIGQUIT', 'SIGTSTP'] as const)
    process.onSignal(signal, 'ignore');
  shell.isInteractive = true;
  process.isTyped = true;
  shell.terminal = terminal;
  terminal.foregroundGroup = process.group;
  const input = rewindable(process, 0)!;
  if (shell.variables.get('PS1') === undefined) shell.variables.set('PS1', defaultPromptOf(shell));
  shell.variables.set('PS2', '> ');
  // Not in a startup file, which would make the first prompt wait for the builtins to download.
  if (process.kernel.settings.hasKubectlAlias && !process.isolation) {
    shell.aliases.set('k', 'kubectl');
    shell.completedAs.set('k', 'kubectl');
  }
  if (shell.files.isFile('/root/.bashrc')) yield* shell.language.sourceFile(shell, '/root/.bashrc');
  const editor = new LineEditor({
    process,
    input,
    terminal,
    history: shell.history,
    complete: (before) => shell.language.completeLine(shell, before),
  });
  for (;;) {
    // Don't count CPU work during line editing. A replay enters the whole line at once, and must
    // count the same work as the original session.
    process.account = undefined;
    yield* notifyJobs(shell);
    const command = yield* readCommand(shell, editor);
    if (command.kind === 'interrupt') {
      shell.status = 130;
      continue;
    }
    const text = command.kind === 'end' ? 'exit' : command.text;
    if (text.trim() === '') continue;
    process.cpuPool.resetIfIdle();
    process.meter();
    const startedAtUs = process.nowUs;
    const exit = yield* runLine(shell, text, interrupted);
    if (command.kind === 'line') traceLine(shell, text, startedAtUs);
    if (exit !== undefined) return exit;
  }
}

/** Reads a whole command, which may take several lines. */
function* readCommand(shell: Shell, editor: LineEditor): Task<EditResult> {
  const { variables, history } = shell;
  let text = '';
  let historyEntry = '';
  for (let prompt = variables.get('PS1') ?? ''; ; prompt = variables.get('PS2') ?? '') {
    const shown = expandPrompt(shell, prompt);
    notePrompt(shell.process.kernel, {
      text: shown,
      host: shell.hostName.split('.')[0]!,
      directory: shell.process.cwd,
      status: shell.status,
      isContinuation: text !== '',
    });
    const line = yield* editor.read(shown);
    if (line.kind === 'interrupt' || (line.kind === 'end' && text === '')) return line;
    if (line.kind === 'end') {
      yield* shell.printError('syntax error: unexpected end of file');
      return { kind: 'interrupt' };
    }
    historyEntry += (historyEntry === '' ? '' : joiner(shell.language, text)) + line.text;
    text += `${line.text}\n`;
    if (isIncomplete(shell.language, text)) continue;
    history.add(historyEntry.replace(/\n+$/, ''));
    return { kind: 'line', text };
  }
}

function isIncomplete(language: Language, text: string): boolean {
  const { kind } = language.parseScript(text.replace(/\n$/, ''));
  return kind === 'incomplete' && !isClosedHereDocument(language, text);
}

/** A here-document's delimiter only counts once it's followed by a newline. */
function isClosedHereDocument({ parseScript }: Language, text: string): boolean {
  return text.includes('<<') && parseScript(text).kind === 'script';
}

/** Returns the separator bash uses to join a multi-line command into one history entry. */
function joiner({ parseScript }: Language, text: string): string {
  const parsed = parseScript(text.replace(/\n$/, ''));
  const isQuoted = parsed.kind === 'incomplete' && /matching|^$/.test(parsed.messages[0] ?? '');
  if (isQuoted || text.endsWith('\\\n')) return '\n';
  return /(\b(then|do|else|in)|[{(|&;])\s*$/.test(text) ? ' ' : '; ';
}

/** Runs a command line that ^C can interrupt. Returns a status only if the shell should exit. */
function* runLine(shell: Shell, text: string, interrupted: Condition): Task<number | undefined> {
  const { process } = shell;
  let exit: number | undefined;
  const run = process.go(
    (function* () {
      exit = yield* runGuarded(shell, text);
    })(),
  );
  const ends = { done: run.done, interrupted: interrupted.changed };
  let first = yield* select({ ...ends, late: after(MILLISECOND) });
  if (first.which === 'late') {
    // Pass any type-ahead, including ^C, to the job that is now running.
    const input = rewindable(process, 0);
    if (input) shell.terminal?.retype(input.takeUnread());
    first = yield* select(ends);
  }
  if (first.which === 'interrupted') {
    run.cancel();
    process.account = undefined;
    shell.status = 130;
    yield* process.warn('\n');
  }
  return exit;
}

function* runGuarded(shell: Shell, text: string): Task<number | undefined> {
  const { parseScript, formatSyntaxError, runScript } = shell.language;
  const parsed = parseScript(text.replace(/\n$/, ''));
  const whole = parsed.kind === 'script' ? parsed : parseScript(text);
  if (whole.kind !== 'script') {
    yield* shell.process.warn(formatSyntaxError(shell, text, whole, ''));
    shell.status = 2;
    return undefined;
  }
  try {
    shell.status = yield* runScript(shell, text, whole.script);
  } catch (error) {
    const limit = limitMessage(error);
    if (limit !== undefined) {
      shell.process.account = undefined;
      yield* shell.printError(limit);
      shell.status = 1;
      return undefined;
    }
    if (!(error instanceof Unwind)) throw error;
    if (error.kind === 'exit') return error.value;
    shell.status = error.value;
  } finally {
    Object.assign(shell, { loopDepth: 0, conditionDepth: 0, callDepth: 0, nesting: 0 });
  }
  return undefined;
}

function traceLine(shell: Shell, text: string, startedAtUs: number): void {
  const { machine, process, status } = shell;
  process.kernel.trace.add({
    atUs: process.nowUs,
    kind: 'command',
    from: machine.name,
    what: text.replace(/\n$/, ''),
    code: status,
    startedAtUs,
  });
}
