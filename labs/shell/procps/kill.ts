import {
  parseSignal,
  signalNumbers,
  type Process,
  type Program,
  type Signal,
} from '../../cluster/kernel/index.ts';
import { processEnvironmentOf } from '../../cluster/machine/index.ts';

/** Linux's names for signals 1 to 31. */
const NAMES =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP ' +
  'TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH POLL PWR SYS';

const USAGE = `
Usage:
 kill [options] <pid> [...]

Options:
 <pid> [...]            send signal to every <pid> listed
 -<signal>, -s, --signal <signal>
                        specify the <signal> to be sent
 -q, --queue <value>    integer value to be sent with the signal
 -l, --list=[<signal>]  list all signal names, or convert one to a name
 -L, --table            list all signal names in a nice table

 -h, --help     display this help and exit
 -V, --version  output version information and exit

For more details see kill(1).
`;

/** The standalone `kill`. In a shell, the builtin takes precedence. */
export const kill: Program = function* (process, argv) {
  const words = argv.slice(1);
  if (words[0] === '-l' || words[0] === '--list' || words[0] === '-L') {
    yield* process.print(words[1] === undefined ? `${foldNames()}\n` : `${nameOf(words[1])}\n`);
    return 0;
  }
  let signal: Signal | 'none' = 'SIGTERM';
  const first = words[0] ?? '';
  const isOption = /^-./.test(first) && first !== '--';
  if (isOption) {
    const text = takeSignal(words);
    const parsed = text === '0' ? 'none' : parseSignal(text);
    if (parsed === undefined) {
      yield* process.warn(`kill: unknown signal name ${text}\n`);
      return 1;
    }
    signal = parsed;
  }
  const pids = words.filter((word) => word !== '--');
  if (pids.length === 0) {
    yield* process.warn(USAGE);
    return 1;
  }
  let code = 0;
  for (const word of pids) {
    const isNumber = /^-?\d+$/.test(word);
    const targets = isNumber ? targetsOf(process, Number(word)) : [];
    if (targets.length === 0) {
      const error = isNumber
        ? `kill: (${word}): No such process\n`
        : `kill: failed to parse argument: '${word}'\n`;
      yield* process.warn(error);
      code = 1;
    }
    if (signal !== 'none') for (const target of targets) target.signal(signal);
  }
  return code;
};

/** Removes a leading `-9`, `-KILL`, `-s KILL` or `--signal=KILL`, and returns the signal. */
function takeSignal(words: string[]): string {
  const first = words.shift()!;
  if (first === '-s' || first === '-n' || first === '--signal') return words.shift() ?? '';
  return first.replace(/^--signal=|^-s|^-/, '');
}

/**
 * Resolves a PID to processes as kill(2) does. 0 means the caller's process group, and -1 means
 * every process except PID 1 and the caller. Any other negative number is a process group ID.
 */
export function targetsOf(process: Process, pid: number): Process[] {
  const { processes } = processEnvironmentOf(process);
  const all = [...processes];
  const whose = (isMeant: (other: Process, number: number) => boolean): Process[] =>
    all.filter(([number, other]) => isMeant(other, number)).map(([, other]) => other);
  if (pid === -1) return whose((other, number) => number !== 1 && other !== process);
  if (pid > 0) return whose((_, number) => number === pid);
  const wanted = pid === 0 ? process.group : (processes.get(-pid)?.pid ?? -pid);
  return whose(({ group }) => group === wanted);
}

function nameOf(text: string): string {
  const number = Number(text);
  const names = NAMES.split(' ');
  if (Number.isInteger(number)) return names[(number % 128) - 1] ?? text;
  const signal = parseSignal(text);
  return signal === undefined ? text : String(signalNumbers[signal]);
}

function foldNames(): string {
  return NAMES.replace(' STKFLT ', ' STKFLT\n').replace(' WINCH ', ' WINCH\n');
}
