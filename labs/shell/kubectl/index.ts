/*
 * kubectl 1.36, with its real output, exit codes and timeouts.
 *
 * A command line is parsed (cli/), the kubeconfig and the server's resources are loaded (client/),
 * arguments and `-f` files become objects (objects/), the command sends its REST requests
 * (commands/), and the result is formatted (printers/). Errors are values: see cli/failure.ts.
 *
 * Commands missing from cli/commands.ts and the flags in cli/unsupported-flags.ts report that they
 * aren't simulated. Also not modelled: descriptions in help texts, plugins, and the extra detail of
 * log levels above 8.
 *
 * Source: k8s.io/kubectl, k8s.io/cli-runtime v1.36; recordings of the real program
 */
import {
  loadModule,
  pace,
  type Process,
  type Program,
  type Task,
} from '../../cluster/kernel/index.ts';
import { formatKlogLine } from '../../cluster/logging/klog.ts';
import { normalizeArguments, parseFlags, type ParsedFlags } from '../../cluster/flags/index.ts';
import { describeUnreadFiles, machineOf } from '../../cluster/machine/index.ts';
import { takesValue } from '../flag-value.ts';
import { warnOfProxy } from '../proxy-notice.ts';
import { unsupportedFlagsOf, unsupportedGlobalFlags } from './cli/unsupported-flags.ts';
import { bootCommands } from './cli/boot-commands.ts';
import { usageFailure } from './objects/change.ts';
import type { Command } from './cli/command.ts';
import { findParent, isUnsupported } from './cli/command-names.ts';
import type { Failure } from './cli/failure.ts';
import { globalFlags } from './cli/flags.ts';
import { RECORD_WARNING } from './objects/record.ts';
import { loadPrinter } from './printers/output.ts';
import { Session } from './client/session.ts';

/**
 * The simulated CPU cost of every command, in work units. It stands in for the API server's share
 * of the work, which isn't measured.
 */
const START_WORK = 500;

export const kubectl: Program = function* (process, argv, env) {
  yield* pace(START_WORK);
  // Its aliases and default flags would apply to any command.
  const kuberc = env['KUBERC'] || `${env['HOME']}/.kube/kuberc`;
  for (const notice of describeUnreadFiles(machineOf(process).files, [kuberc])) {
    yield* process.warn(`Warning: ${notice}\n`);
  }
  yield* warnOfProxy(process, 'kubectl');
  const line = argv[1] === 'help' ? [...argv.slice(2), '--help'] : argv.slice(1);
  const found = findCommand(bootCommands, line);
  const { command, words } = found.command ? found : findCommand(yield* loadCommands(), line);
  if (command === undefined) return yield* explain(process, words, line);
  const absent = [...unsupportedFlagsOf(command), ...unsupportedGlobalFlags].filter(
    ({ name }) => !command.flags.some((own) => own.name === name),
  );
  const flags = parseFlags(words, [...command.flags, ...globalFlags, ...absent]);
  if (typeof flags === 'string') {
    const help = `See 'kubectl ${command.name} --help' for usage.`;
    yield* process.warn(`error: ${flags}\n${help}\n`);
    return 1;
  }
  process.command = ['kubectl', command.name, ...normalizeArguments(flags)];
  if (flags.values.get('help') === 'true') {
    yield* process.print((yield* loadModule('kubectl-help')).formatHelp(command.name));
    return 0;
  }
  const asked = absent.find(({ initial, name }) => flags.values.get(name) !== initial);
  if (asked) {
    yield* process.warn(`error: kubectl ${command.name} --${asked.name} is not part of this lab\n`);
    return 1;
  }
  if (flags.changed.has('record')) yield* process.warn(RECORD_WARNING);
  const chosen = withImpliedOutput(flags);
  yield* loadPrinter(chosen.values.get('output') ?? '');
  const session = new Session(process, env, chosen, command);
  const result = yield* command.run(session);
  if (typeof result === 'number') return result;
  const { status } = result;
  if (status) process.kernel.changes?.noteClient(process, () => ({ status }));
  yield* printFailure(process, session, result);
  return result.code;
};

function* loadCommands(): Task<readonly Command[]> {
  return (yield* loadModule('kubectl-commands')).commands;
}

function* printFailure(process: Process, session: Session, failed: Failure): Task<void> {
  if (session.verbosity >= 4 && failed.status) {
    const text = `server response object: %s[${JSON.stringify(failed.status, undefined, 2)}]`;
    yield* process.warn(formatKlogLine(process, 'I', 'helpers.go:246', text));
  }
  if (failed.message !== '') yield* process.warn(`${failed.message}\n`);
}

/** Finds the subcommand named by the first arguments, skipping any flags between them. */
function findCommand(
  commands: readonly Command[],
  argv: readonly string[],
): {
  readonly command: Command | undefined;
  readonly words: readonly string[];
} {
  const at: number[] = [];
  for (let index = 0; index < argv.length && at.length < 3; index++) {
    const word = argv[index]!;
    if (word === '--') break;
    const path = at.map((one) => argv[one]).join(' ');
    const own = commands.find(({ name }) => name === path)?.flags ?? [];
    if (!word.startsWith('-')) at.push(index);
    else if (takesValue(word, [...own, ...globalFlags, ...unsupportedGlobalFlags])) index++;
  }
  for (const count of [3, 2, 1]) {
    const chosen = at.slice(0, count);
    const name = chosen.map((index) => argv[index]).join(' ');
    if (isUnsupported(name)) break;
    const command =
      chosen.length === count
        ? commands.find((one) => one.name === name || one.aliases?.includes(name))
        : undefined;
    if (command) return { command, words: argv.filter((_, index) => !chosen.includes(index)) };
    if (chosen.length === count && findParent(commands, name) !== undefined) break;
  }
  return { command: undefined, words: argv.filter((_, index) => at.includes(index)) };
}

/** Source: cli-runtime genericclioptions/print_flags.go: `--template` implies `-o go-template` */
function withImpliedOutput(flags: ParsedFlags): ParsedFlags {
  if (!flags.values.get('template') || flags.changed.has('output')) return flags;
  return { ...flags, values: new Map([...flags.values, ['output', 'go-template']]) };
}

/** Prints help or an error when no command was given, or the lab doesn't implement it. */
function* explain(
  process: Process,
  words: readonly string[],
  line: readonly string[],
): Task<number> {
  const [name = 'help'] = words;
  const { formatHelp, formatOptions, isRealCommand, rootHelp } = yield* loadModule('kubectl-help');
  if (name === 'help' || name === 'options') {
    yield* process.print(name === 'help' ? rootHelp() : formatOptions());
    return 0;
  }
  if (!isRealCommand(name)) {
    // Real kubectl treats an unknown command as a plugin name.
    // Source: pkg/cmd `HandlePluginCommand`
    yield* process.warn(
      line[0]!.startsWith('-')
        ? `Error: flags cannot be placed before plugin name: ${line[0]}\n`
        : `error: unknown command "${name}" for "kubectl"\n`,
    );
    return 1;
  }
  const starts = [3, 2, 1].map((count) => words.slice(0, count).join(' '));
  const commands = yield* loadCommands();
  const absent = starts.find(isUnsupported);
  const parent = starts.map((start) => findParent(commands, start)).find(Boolean);
  if (absent !== undefined || parent === undefined) {
    yield* process.warn(`error: kubectl ${absent ?? name} is not part of this lab\n`);
    return 1;
  }
  const help = formatHelp(parent);
  if (line.includes('--help') || line.includes('-h')) {
    yield* process.print(help);
    return 0;
  }
  const rest = words.slice(parent.split(' ').length).join(' ');
  const { message } = usageFailure(parent, `unknown command "${rest}"`);
  yield* process.warn(rest === '' ? help : `${message}\n`);
  return 1;
}

export const kubectlPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/kubectl', kubectl],
]);
