import type { Process, Program, Task } from '../../cluster/kernel/index.ts';
import { containerOf, machineOf, type Machine } from '../../cluster/machine/index.ts';
import { hasOption, parseOptions, type OptionTable } from '../getopt.ts';
import { notSimulated, realOptionsOf, warnUnread } from '../real-options.ts';
import { basePackages } from './contents.ts';
import {
  describeIgnoredOptions,
  listUnreadPaths,
  readPackages,
  readSources,
  type Package,
  type Source,
} from './database.ts';

/** One run of apt, apt-get, apt-cache or apt-mark. */
export interface Invocation {
  readonly process: Process;
  readonly machine: Machine;
  readonly program: string;
  readonly verb: string;
  readonly operands: readonly string[];
  readonly sources: readonly Source[];
  readonly packages: readonly Package[];
  readonly has: (...options: readonly string[]) => boolean;
  /** Prints, unless `-qq` was given. */
  readonly print: (text: string) => Task<void>;
}

export type Verb = (invocation: Invocation) => Task<number>;

export const ONLY_KUBERNETES_HINT = "This lab's apt manages only kubeadm, kubectl and kubelet.";

const FLAGS = `allow-change-held-packages allow-downgrades assume-no assume-yes dry-run installed
  no-install-recommends only-upgrade purge reinstall upgradable upgradeable`;

const options: OptionTable = {
  ...Object.fromEntries(FLAGS.split(/\s+/).map((name) => [name, ''])),
  'all-versions': 'a',
  help: 'h',
  quiet: 'q',
  simulate: 's',
  version: 'v',
  yes: 'y',
};

const VERSION = 'apt 2.6.1 (amd64)\n';
const UNSTABLE =
  '\nWARNING: apt does not have a stable CLI interface. Use with caution in scripts.\n\n';

/** `unsupportedVerbs` names the real program's other verbs, separated by spaces. */
export function makeFrontEnd(
  program: string,
  verbs: Readonly<Record<string, Verb>>,
  unsupportedVerbs: string,
): Program {
  return function* (process, argv) {
    const parsed = parseOptions(argv.slice(1), options, { program: 'apt' });
    if ('error' in parsed) return yield* fail(process, describeError(parsed.error, argv));
    const has = (...names: readonly string[]): boolean =>
      names.some((name) => hasOption(parsed, name));
    const [verb, ...operands] = parsed.operands;
    if (verb === undefined || has('help', 'version')) {
      const commands = `Commands in this lab: ${Object.keys(verbs).join(', ')}`;
      const usage = `Usage: ${program} [options] command\n\n${commands}\n${ONLY_KUBERNETES_HINT}\n`;
      yield* process.print(VERSION + (has('version') ? '' : usage));
      return has('help', 'version') ? 0 : 1;
    }
    if (program === 'apt' && !process.streams[1]?.terminal) yield* process.warn(UNSTABLE);
    if ([...unsupportedVerbs.split(/\s+/), 'help', 'moo'].includes(verb)) {
      return yield* fail(process, `${program} ${verb} is not simulated in this lab.`);
    }
    if (!Object.hasOwn(verbs, verb)) return yield* fail(process, `Invalid operation ${verb}`);
    const machine = machineOf(process);
    // A chroot into the host's file system has the host's packages.
    if (containerOf(process)?.files.isFile('/usr/bin/dpkg') === false) {
      return yield* refuseInContainer(process, `${program} ${verb}`, operands);
    }
    yield* warnUnread(process, 'N', listUnreadPaths(machine));
    for (const notice of describeIgnoredOptions(machine)) yield* process.warn(`N: ${notice}\n`);
    const sources = readSources(machine);
    if (typeof sources === 'string') {
      return yield* fail(process, sources, 'The list of sources could not be read.');
    }
    const isSilent = parsed.options.filter(([name]) => name === 'quiet').length > 1;
    return yield* verbs[verb]!({
      process,
      machine,
      program,
      verb,
      operands,
      sources,
      packages: readPackages(machine, sources),
      // -qq implies -y.
      has: (...names) => has(...names) || (isSilent && names.includes('yes')),
      *print(text) {
        if (!isSilent) yield* process.print(text);
      },
    });
  };
}

/**
 * Does nothing, and says so. Saved labs depend on the exit status, which is 0 unless the command
 * names a package that the hosts lack too.
 */
function* refuseInContainer(
  process: Process,
  command: string,
  operands: readonly string[],
): Task<number> {
  const text = `${notSimulated(`${command} in a container`)}: it can't install packages.`;
  const isChange = /(install|upgrade|remove|purge)$/.test(command);
  const isUnknown = (operand: string): boolean => !basePackages.has(operand.split('=')[0]!);
  if (isChange && operands.some(isUnknown)) return yield* fail(process, text);
  yield* process.warn(`W: ${text}\n`);
  return 0;
}

/** Prints each error with apt's `E:` prefix, and returns apt's exit code for failure. */
export function* fail(process: Process, ...errors: readonly string[]): Task<number> {
  yield* process.warn(errors.map((error) => `E: ${error}\n`).join(''));
  return 100;
}

/** A progress line, which ends in `Done` only on a terminal. */
export function progress({ process }: Invocation, what: string): string {
  return `${what}...${process.streams[1]?.terminal ? ' Done' : ''}\n`;
}

export function* readState(invocation: Invocation): Task<void> {
  const steps = ['Reading package lists', 'Building dependency tree', 'Reading state information'];
  yield* invocation.print(steps.map((step) => progress(invocation, step)).join(''));
}

/** Matches a package name or version against a pattern with `*` and `?`. */
export function matches(pattern: string, text: string): boolean {
  // Each offset in `text` where a match of the pattern read so far could end.
  let ends = [0];
  for (const char of pattern) {
    const [first] = ends;
    if (first === undefined) return false;
    ends =
      char === '*'
        ? Array.from({ length: text.length - first + 1 }, (_, at) => first + at)
        : ends
            .filter((at) => at < text.length && [text[at], '?'].includes(char))
            .map((at) => at + 1);
  }
  return ends.includes(text.length);
}

/** Finds the installed or available packages that match a name or pattern. */
export function select(packages: readonly Package[], pattern: string): Package[] {
  return packages.filter(
    ({ name, installed, available }) =>
      (installed !== undefined || available.length > 0) && matches(pattern, name),
  );
}

/** Translates getopt's errors for an unknown option into apt's wording. */
function describeError(error: string, argv: readonly string[]): string {
  const [, long, letter] =
    /^(?:unrecognized option '(.*)'|invalid option -- '(.)')$/.exec(error) ?? [];
  const why = 'is not understood in combination with the other options';
  // apt lets a switch have a value, as in `-q=2`, and lets `no-` negate it.
  const valued = argv.find((one) => /^-(-[a-z-]+|[a-zA-Z]+)=|^-q\d/.test(one));
  if (valued && /'[=\d]'$|doesn't allow an argument/.test(error)) return notSimulated(valued);
  const negated = /^--no-(.*)/.exec(long ?? '')?.[1] ?? '';
  const isReal = Object.hasOwn(options, negated) || realOptionsOf('apt').includes(`--${negated}`);
  if (isReal) return notSimulated(long!);
  if (letter === undefined) return long ? `Command line option ${long} ${why}` : error;
  const word = argv.find((one) => /^-[^-]/.test(one) && one.includes(letter));
  return `Command line option '${letter}' [from ${word}] ${why}.`;
}
