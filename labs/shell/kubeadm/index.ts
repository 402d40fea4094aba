/*
 * kubeadm: an ordinary program that writes files, runs systemctl and calls the API.
 *
 * cli/ parses the command line, config/ builds the configuration, and preflight/ checks the host.
 * Each command in commands/ then runs a list of phases from phases/, which reach the API server and
 * etcd through cluster/.
 *
 * generate/ turns a configuration into certificates, kubeconfigs, manifests and API objects. It has
 * no side effects, so prebuilt clusters also use it to create their files.
 *
 * Source: k8s.io/kubernetes cmd/kubeadm/app; recordings of kubeadm 1.34.3
 */
import { parseFlags } from '../../cluster/flags/index.ts';
import type { Process, Program, Task } from '../../cluster/kernel/index.ts';
import { machineOf } from '../../cluster/machine/index.ts';
import { takeWord, unknownCommand } from '../cobra.ts';
import { warnOfProxy } from '../proxy-notice.ts';
import { KubeadmError } from './cli/command.ts';
import { rootCommand } from './cli/commands.ts';
import { checkSimulatedFlags, isFlagSet, notSimulated, warnOfLogFlags } from './cli/flags.ts';
import { formatHelp, ownFlags, type CommandWithPath } from './cli/help.ts';

const UNSIMULATED_COMMANDS = ['alpha', 'completion'];

export const kubeadm: Program = function* (process, argv) {
  yield* warnOfProxy(process, 'kubeadm');
  const error = yield* dispatch(process, argv.slice(1));
  if (error === undefined) {
    // Linux would flush the files within 30 s, but a lab user may power off the host before then.
    process.host.disk.syncAll();
    return 0;
  }
  const hint = 'To see the stack trace of this error execute with --v=5 or higher';
  yield* process.warn(`error: ${error.message}\n${hint}\n`);
  return error.code;
};

function* dispatch(process: Process, line: readonly string[]): Task<KubeadmError | undefined> {
  const { words, ...found } = findCommand(line[0] === 'help' ? [...line.slice(1), '-h'] : line);
  const { command, path, inherited } = found;
  const flags = parseFlags(words, [...ownFlags(command), ...inherited]);
  if (typeof flags === 'string') return new KubeadmError(flags);
  const context = { process, machine: machineOf(process), flags };
  const [word] = flags.args;
  const isRoot = command === rootCommand;
  if (isRoot ? word === undefined : isFlagSet(context, 'help')) {
    yield* process.print(formatHelp(found));
    return undefined;
  }
  if (word !== undefined && !command.takesArguments) {
    const names = (command.commands ?? []).map(({ name }) => name);
    if (isRoot && UNSIMULATED_COMMANDS.includes(word)) return notSimulated(`kubeadm ${word}`);
    return new KubeadmError(unknownCommand(word, path, isRoot ? names : []));
  }
  yield* warnOfLogFlags(context);
  if (command.run) return checkSimulatedFlags(context) ?? (yield* command.run(context));
  yield* process.print(formatHelp(found));
  return new KubeadmError('\nerror: subcommand is required');
}

interface Found extends CommandWithPath {
  readonly words: readonly string[];
}

function findCommand(line: readonly string[]): Found {
  let found: Found = { command: rootCommand, path: 'kubeadm', inherited: [], words: line };
  for (;;) {
    const words = [...found.words];
    const name = takeWord(words, [...ownFlags(found.command), ...found.inherited]);
    const command = found.command.commands?.find(
      (one) => name !== undefined && [one.name, one.alias].includes(name),
    );
    if (command === undefined) return found;
    const inherited = [...found.inherited, ...(found.command.persistentFlags ?? [])];
    found = { command, path: `${found.path} ${command.name}`, inherited, words };
  }
}

export const kubeadmPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/kubeadm', kubeadm],
]);
