/*
 * kubeadm: an ordinary program that writes files, runs systemctl and calls the API.
 *
 * A command line is parsed (cli/) into a configuration (config/), checked (preflight/) and carried
 * out by a command (commands/) as a list of phases (phases/), which reach the API server and etcd
 * through cluster/. generate/ turns a configuration into certificates, kubeconfigs, manifests and
 * API objects. It has no side effects, so prebuilt clusters get their files from it too.
 *
 * Source: k8s.io/kubernetes cmd/kubeadm/app; recordings of kubeadm 1.34.3
 */
import { parseFlags } from '../../cluster/flags/index.ts';
import type { Process, Program, Task } from '../../cluster/kernel/index.ts';
import { machineOf } from '../../cluster/machine/index.ts';
import { formatUsage, helpFlag, takeWord, unknownCommand } from '../cobra.ts';
import { globalFlags, KubeadmError, type Command } from './cli/command.ts';
import { rootCommand } from './cli/commands.ts';

export const kubeadm: Program = function* (process, argv) {
  const error = yield* dispatch(process, argv.slice(1));
  if (error === undefined) return 0;
  const hint = 'To see the stack trace of this error execute with --v=5 or higher';
  yield* process.warn(`error: ${error.message}\n${hint}\n`);
  return error.code;
};

function* dispatch(process: Process, line: readonly string[]): Task<KubeadmError | undefined> {
  const { command, path, words } = findCommand(line);
  const own = [...(command.flags ?? []), helpFlag(command.name)];
  const flags = parseFlags(words, [...own, ...globalFlags]);
  if (typeof flags === 'string') return new KubeadmError(flags);
  const isHelp = flags.values.get('help') === 'true';
  const [word] = flags.args;
  if (word !== undefined && !command.takesArguments && !isHelp) {
    const names = (command.commands ?? []).map(({ name }) => name);
    return new KubeadmError(unknownCommand(word, path, names));
  }
  if (command.run && !isHelp) {
    return yield* command.run({ process, machine: machineOf(process), flags });
  }
  const commands = command.commands ?? [];
  const usage = formatUsage({ path, line: `${path} [flags]`, commands, flags: own });
  yield* process.print(`${command.short}\n\n${usage}`);
  return undefined;
}

interface Found {
  readonly command: Command;
  readonly path: string;
  readonly words: readonly string[];
}

function findCommand(line: readonly string[]): Found {
  let found: Found = { command: rootCommand, path: 'kubeadm', words: line };
  for (;;) {
    const words = [...found.words];
    const name = takeWord(words, [...(found.command.flags ?? []), ...globalFlags]);
    const command = found.command.commands?.find((one) => one.name === name);
    if (command === undefined) return found;
    found = { command, path: `${found.path} ${name}`, words };
  }
}

export const kubeadmPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/kubeadm', kubeadm],
]);
