/**
 * `sudo`: runs a command as root.
 *
 * It exists because guides prefix most commands with it. Root is the only user on a lab's hosts, so
 * it simply runs the command.
 *
 * Not modelled: other users, sudoers, passwords and logging. The environment and the working
 * directory are always kept, even with `-i`.
 *
 * Source: sudo 1.9.13 on Debian 12
 */
import {
  exitStatus,
  wait,
  type Environment,
  type Process,
  type Program,
  type Task,
} from '../../cluster/kernel/index.ts';
import { suggestAlternative } from '../bash/alternatives.ts';
import { parseOptions } from '../getopt.ts';
import { spawnChild } from '../procps/spawn-child.ts';

const options = {
  'preserve-env': 'E',
  'set-home': 'H',
  'non-interactive': 'n',
  stdin: 'S',
  login: 'i',
  shell: 's',
  user: 'u:',
};

const USAGE = 'usage: sudo [-EHinSs] [-u user] [VAR=value] [command [arg ...]]\n';

const sudo: Program = function* (process, argv, environment) {
  const parsed = parseOptions(argv.slice(1), options, { stopsAtOperand: true, program: 'sudo' });
  if ('error' in parsed) {
    yield* process.warn(`sudo: ${parsed.error}\n${USAGE}`);
    return 1;
  }
  const user = parsed.options.findLast(([name]) => name === 'user')?.[1] ?? 'root';
  if (user !== 'root') {
    yield* process.warn(`sudo: unknown user ${user}\n`);
    return 1;
  }
  const words = [...parsed.operands];
  const own: Environment = { ...environment, SUDO_USER: 'root', SUDO_COMMAND: words.join(' ') };
  while (/^\w+=/.test(words[0] ?? '')) {
    const [, name, value] = /^(\w+)=(.*)$/s.exec(words.shift()!)!;
    own[name!] = value!;
  }
  if (parsed.options.some(([name]) => name === 'login' || name === 'shell')) {
    return yield* run(
      process,
      words.length === 0 ? ['bash'] : ['bash', '-c', words.join(' ')],
      own,
    );
  }
  if (words.length > 0) return yield* run(process, words, own);
  yield* process.warn(USAGE);
  return 1;
};

function* run(process: Process, words: readonly string[], env: Environment): Task<number> {
  const child = spawnChild(process, words, env, process.kernel.settings.hasExactTools);
  if ('why' in child) {
    yield* process.warn(
      `sudo: ${words[0]}: command not found\n${suggestAlternative(words[0]!, process) ?? ''}`,
    );
    return 1;
  }
  process.hold({ release: () => child.signal('SIGTERM') });
  return exitStatus(yield* wait(child.exited));
}

export const sudoPrograms: ReadonlyMap<string, Program> = new Map([['/usr/bin/sudo', sudo]]);
