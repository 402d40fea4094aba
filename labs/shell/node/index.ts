/*
 * `node`: runs the learner's TypeScript or JavaScript as a simulated process.
 *
 * It isn't real Node.js. Sucrase strips the types (`modules.ts`), and the result runs in a
 * sandboxed JavaScript engine supplied by labs/host. `guest/` defines the globals inside the
 * sandbox. Their only access to the outside is through requests to `event-loop.ts`, which uses the
 * simulated clock and network.
 *
 * Left out: Node's built-in modules, packages, CommonJS, standard input and the REPL.
 *
 * Source: https://nodejs.org/api/cli.html, docs/architecture.md
 */
import type { Program, Task } from '../../cluster/kernel/index.ts';
import { resolvePath } from '../../cluster/machine/index.ts';
import { awaitingSave } from './awaiting-save.ts';
import { EventLoop, startThread } from './event-loop.ts';
import { Modules } from './modules.ts';
import type { MakeSandbox } from './sandbox.ts';

const VERSION = "Quorate's stand-in for Node.js: QuickJS, with types stripped by Sucrase\n";

const USAGE = `Usage: node [--watch] FILE [arguments]
       node -e CODE

Runs a .ts, .js or .mjs file as an ES module.

Options:
  -e, --eval CODE    run CODE
  -p, --print CODE   run CODE and print its value
  --watch            restart the program when one of its files is saved
  -v, --version      say what this program is
  -h, --help         show this text
`;

/** Flags that are accepted but ignored, such as those that older Node.js needs for TypeScript. */
const IGNORED = /^--(experimental-(strip|transform)-types|no-warnings|watch-preserve-output)$/;

interface Invocation {
  /** The file name as the user typed it. */
  readonly file: string;
  readonly code?: string;
  readonly args: readonly string[];
  readonly isWatching: boolean;
}

type Answer = { readonly text: string; readonly status: number };

export function makeNode(makeSandbox: MakeSandbox): Program {
  return function* (process, argv, env) {
    process.meter();
    const invocation = parseArguments(argv.slice(1));
    if ('status' in invocation) {
      yield* process.writeTo(invocation.status === 0 ? 1 : 2, invocation.text);
      return invocation.status;
    }
    const { args, code, file, isWatching } = invocation;
    const entry = resolvePath(process.cwd, file);
    const programArgv = ['/usr/bin/node', ...(code === undefined ? [entry] : []), ...args];
    for (;;) {
      const modules = new Modules(process, entry, code);
      let status = 0;
      const run = function* (): Task<void> {
        status = yield* new EventLoop(process, modules, env).run(makeSandbox, programArgv);
        if (!isWatching) return;
        awaitingSave.add(process);
        yield* process.print(formatOutcome(file, status));
      };
      const program = startThread(process, run());
      if (!isWatching) {
        yield program.done;
        return status;
      }
      yield* modules.changed();
      program.cancel();
      awaitingSave.delete(process);
      yield* process.print(`Restarting '${file}'\n`);
    }
  };
}

function parseArguments(words: readonly string[]): Invocation | Answer {
  let isWatching = false;
  for (const [index, word] of words.entries()) {
    const rest = words.slice(index + 1);
    if (word === '-v' || word === '--version') return { text: VERSION, status: 0 };
    if (word === '-h' || word === '--help') return { text: USAGE, status: 0 };
    if (/^(-e|--eval|-p|--print)$/.test(word)) {
      const [text, ...args] = rest;
      if (text === undefined) return { text: `node: ${word} requires an argument\n`, status: 9 };
      const code = word.includes('p') ? `console.log((0, eval)(${JSON.stringify(text)}))` : text;
      return { file: '[eval]', code, args, isWatching: false };
    }
    if (!word.startsWith('-')) return { file: word, args: rest, isWatching };
    if (word === '--watch') isWatching = true;
    else if (!IGNORED.test(word)) {
      return { text: `node: ${word} isn't supported in this lab. See node --help.\n`, status: 9 };
    }
  }
  return { text: `node: this lab has no REPL. Name a file to run.\n\n${USAGE}`, status: 9 };
}

/** Source: Node.js lib/internal/main/watch_mode.js */
function formatOutcome(file: string, status: number): string {
  const outcome = status === 0 ? 'Completed' : 'Failed';
  return `${outcome} running '${file}'. Waiting for file changes before restarting...\n`;
}
