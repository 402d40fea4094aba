/**
 * crictl: inspects a node's containers by querying the container runtime directly.
 *
 * Like the kubelet, it connects to containerd's socket. It needs nothing else, so it still works
 * when the API server is down. list.ts filters the tables and rows.ts formats them; logs.ts,
 * inspect.ts and exec.ts implement the commands of the same name. images.ts and remove.ts have
 * those that change the node.
 *
 * Only the commands in the table below are modelled, and image IDs are made up.
 *
 * Source: cri-tools v1.36 cmd/crictl
 */
import type { Process, Program, Task } from '../../cluster/kernel/index.ts';
import type { Container, ContainerRuntime } from '../../cluster/kubelet/runtime/index.ts';
import type { Completion } from '../completion.ts';
import { flag, parseFlags, type Flag, type ParsedFlags } from '../../cluster/flags/index.ts';
import { takesValue } from '../flag-value.ts';
import { connect, containerNotFound, fail, showHelp, type Call } from './call.ts';
import { readConnection } from './config.ts';
import { execFlags, execute } from './exec.ts';
import { pullImage, removeImages } from './images.ts';
import { showInfo } from './info.ts';
import { inspect } from './inspect.ts';
import {
  containerFlags,
  listContainers,
  listImages,
  listPods,
  podFlags,
  quietFlag,
} from './list.ts';
import { logFlags, showLogs } from './logs.ts';
import { removeContainers, removePods, stopPods } from './remove.ts';

interface Command {
  readonly names: readonly string[];
  readonly flags: readonly Flag[];
  readonly run: (call: Call) => Task<number>;
}

const boolFlag = (name: string, short?: string): Flag => flag(name, 'bool', 'false', '', short);
const text = (name: string, short?: string): Flag => flag(name, 'string', '', '', short);

const commands: readonly Command[] = [
  { names: ['ps'], flags: containerFlags, run: listContainers },
  { names: ['pods'], flags: podFlags, run: listPods },
  { names: ['images', 'image', 'img'], flags: [quietFlag], run: listImages },
  { names: ['info'], flags: [], run: showInfo },
  { names: ['exec'], flags: execFlags, run: (call) => withContainer(call, execute) },
  { names: ['logs'], flags: logFlags, run: (call) => withContainer(call, showLogs) },
  { names: ['inspect'], flags: [], run: (call) => withContainer(call, inspect) },
  { names: ['stop'], flags: [flag('timeout', 'int64', '0', '', 't')], run: stop },
  { names: ['version'], flags: [], run: showVersion },
];

const removalFlags = [boolFlag('all', 'a'), boolFlag('force', 'f')];

/** Only in generations with `hasCrictlChanges`. */
const changingCommands: readonly Command[] = [
  { names: ['pull'], flags: [], run: pullImage },
  { names: ['rm'], flags: removalFlags, run: removeContainers },
  { names: ['rmi'], flags: [boolFlag('all', 'a'), boolFlag('prune', 'q')], run: removeImages },
  { names: ['rmp'], flags: removalFlags, run: removePods },
  { names: ['stopp'], flags: [], run: stopPods },
];

const allCommands = [...commands, ...changingCommands];

/** Real crictl commands that the lab doesn't implement. */
const absent = new Set([
  'attach',
  'checkpoint',
  'completion',
  'config',
  'create',
  'events',
  'imagefsinfo',
  'inspecti',
  'inspectp',
  'metricsp',
  'port-forward',
  'run',
  'runp',
  'runtime-config',
  'start',
  'stats',
  'statsp',
  'update',
  'metricdescs',
  'update-runtime-config',
]);

/** Global flags go before the subcommand's name; the subcommand's own flags go after it. */
const globalFlags = [
  text('runtime-endpoint', 'r'),
  text('image-endpoint', 'i'),
  flag('timeout', 'duration', '', '', 't'),
  boolFlag('version', 'v'),
  boolFlag('help', 'h'),
];

const commonFlags = [text('output', 'o'), boolFlag('help', 'h')];

/** Real crictl flags that the lab doesn't implement. */
const ABSENT_FLAG = new RegExp(
  '^(-[cDknu]|--(annotation|auth|config|creds|debug|digests|filter|image|keep-logs|last|no-trunc|pod-config|pull-timeout|since|template|username|verbose))(=|$)',
);

const SOME_FLAGS = 'crictl has fewer flags in this lab than on a real node: see --help.\n';

function formatHelp(offered: readonly Command[]): string {
  return `NAME:
   crictl - client for CRI

USAGE:
   crictl [global options] command [command options] [arguments...]

COMMANDS IN THIS LAB:
${offered.map(({ names }) => `   ${names.join(', ')}\n`).join('')}`;
}

export const crictl: Program = function* (process, argv) {
  const offered = offeredOn(process);
  let at = 1;
  while (argv[at]?.startsWith('-')) at += takesValue(argv[at]!, globalFlags) ? 2 : 1;
  const globals = yield* readFlags(process, argv.slice(1, at), globalFlags);
  if (!globals) return 1;
  const [name = 'help', ...words] = argv.slice(at);
  if (globals.changed.has('version')) {
    yield* process.print('crictl version v1.36.0\n');
    return 0;
  }
  if (name === 'help' || globals.changed.has('help')) {
    yield* process.print(formatHelp(offered));
    return 0;
  }
  const command = allCommands.find(({ names }) => names.includes(name));
  if (absent.has(name) || (command && !offered.includes(command))) {
    return yield* fail(process, `${name} is not part of this lab`);
  }
  if (!command) {
    yield* process.warn(`No help topic for '${name}'\n`);
    return 3;
  }
  // Everything after the container ID is the command to run, so don't parse it as crictl flags.
  const id = words.findIndex((word) => !word.startsWith('-'));
  if (name === 'exec' && id >= 0 && !words.slice(0, id).includes('--')) words.splice(id, 0, '--');
  const flags = yield* readFlags(process, words, [...command.flags, ...commonFlags]);
  if (!flags) return 1;
  const options = command.flags.map(
    (one) => `   --${one.name}${one.short ? `, -${one.short}` : ''}\n`,
  );
  const help = `NAME:\n   crictl ${name}\n\nOPTIONS IN THIS LAB:\n${options.join('')}`;
  if (flags.changed.has('help')) return yield* showHelp({ process, help });
  const output = flags.values.get('output');
  if (output && !(output === 'json' ? /^(info|inspect)$/.test(name) : output === 'table')) {
    return yield* fail(process, `${name} --output ${output} is not part of this lab`);
  }
  const { endpoint, timeoutUs } = yield* readConnection(process, globals);
  const runtime = yield* connect(process, endpoint, timeoutUs);
  if (typeof runtime === 'string') return yield* fail(process, runtime);
  return yield* command.run({ process, runtime, flags, help });
};

/** @returns undefined if the flags are invalid, after printing the error */
function* readFlags(
  process: Process,
  words: readonly string[],
  known: readonly Flag[],
): Task<ParsedFlags | undefined> {
  const flags = parseFlags(words, known);
  if (typeof flags !== 'string') return flags;
  const lacking = words.find((word) => ABSENT_FLAG.test(word));
  const why = flags.replace(
    /^unknown (?:flag: -|shorthand flag: '.' in )/,
    'flag provided but not defined: ',
  );
  if (lacking) yield* fail(process, `${lacking} is not part of this lab`);
  else if (why === flags) yield* process.warn(`Incorrect Usage: ${why}\n`);
  else yield* process.warn(`Incorrect Usage: ${why}\n${SOME_FLAGS}`);
  return undefined;
}

function* showVersion({ process, runtime }: Call): Task<number> {
  yield* process.print(
    `Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v${runtime.version}\n` +
      `RuntimeApiVersion:  v1\n`,
  );
  return 0;
}

function* stop(call: Call): Task<number> {
  const { flags, process, runtime } = call;
  if (flags.args.length === 0) return yield* fail(process, 'ID cannot be empty');
  for (const id of flags.args) {
    const container = findContainer(runtime, id);
    if (!container) return yield* fail(process, containerNotFound(id));
    yield* runtime.stopContainer(container, Number(flags.values.get('timeout')));
    yield* process.print(`${id}\n`);
  }
  return 0;
}

function* withContainer(
  call: Call,
  run: (call: Call, container: Container) => Task<number>,
): Task<number> {
  const [id] = call.flags.args;
  if (id === undefined) return yield* fail(call.process, 'ID cannot be empty');
  const container = findContainer(call.runtime, id);
  return container ? yield* run(call, container) : yield* fail(call.process, containerNotFound(id));
}

/** `id` may be just a prefix of the container's ID. */
function findContainer({ store }: ContainerRuntime, id: string): Container | undefined {
  return [...store.containers.values()].find((one) => one.id.startsWith(id));
}

function offeredOn({ kernel }: Pick<Process, 'kernel'>): readonly Command[] {
  return kernel.settings.hasCrictlChanges ? allCommands : commands;
}

const completeCommand: Completion = (words, machine) =>
  words.length === 2 ? offeredOn(machine).map(({ names }) => names[0]!) : [];

export const crictlPrograms: ReadonlyMap<string, Program> = new Map([['/usr/bin/crictl', crictl]]);

export const crictlCompletions: ReadonlyMap<string, Completion> = new Map([
  ['crictl', completeCommand],
]);
