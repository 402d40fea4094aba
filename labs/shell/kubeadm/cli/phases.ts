/*
 * Workflows: commands such as `init` that run a list of phases, each of which can also be skipped
 * or run alone with `phase NAME`.
 *
 * Source: cmd/kubeadm/app/cmd/phases/workflow/runner.go
 */
import { flag, type Flag } from '../../../cluster/flags/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { KubeadmError, type Command, type Context } from './command.ts';
import { listFlag } from './flags.ts';

export interface Phase<Data> {
  readonly name: string;
  readonly short: string;
  readonly long?: string;
  /** The workflow flags that `phase NAME` accepts. Defaults to the parent phase's. */
  readonly flags?: readonly string[];
  readonly phases?: readonly Phase<Data>[];
  /** If set, adds an `all` subcommand that runs every nested phase. The value is its help text. */
  readonly all?: string;
  /** A hidden phase runs as part of the workflow, but has no help entry and no subcommand. */
  readonly isHidden?: true;
  readonly run?: (data: Data) => Task<KubeadmError | undefined>;
}

export interface Workflow<Data> extends Omit<Command, 'commands' | 'run'> {
  /** Flags that only `phase` subcommands have. */
  readonly phaseFlags?: readonly Flag[];
  readonly phases: readonly Phase<Data>[];
  /** Builds the data that the phases share. `isWhole` is false when running `phase NAME`. */
  readonly prepare: (context: Context, isWhole: boolean) => Task<Data | KubeadmError>;
  /** Returns `skipPhases` from the configuration file. `--skip-phases` takes precedence. */
  readonly skipped?: (data: Data) => readonly string[] | undefined;
  /** Runs after the whole workflow has succeeded. */
  readonly finish?: (data: Data) => Task<void>;
}

/** A phase with its full name, such as `certs/apiserver`. */
type Entry<Data> = readonly [path: string, phase: Phase<Data>];

const skipFlag = flag('skip-phases', 'strings', '', 'List of phases to be skipped');

/** Builds the command that runs a workflow, adding `--skip-phases` and the `phase` subcommands. */
export function workflowCommand<Data>(workflow: Workflow<Data>): Command {
  const { name, short, long = short, usage = name, flags = [], phaseFlags = [] } = workflow;
  const commands = phaseCommands(workflow, workflow.phases, '', [...flags, ...phaseFlags]);
  const phase = `Use this command to invoke single phase of the "${name}" workflow`;
  const heading = `The "${usage}" command executes the following phases:`;
  return {
    ...workflow,
    long: `${long}\n\n${heading}\n\`\`\`\n${formatPhases(flatten(workflow.phases))}\`\`\``,
    flags: [...flags, skipFlag],
    commands: [{ name: 'phase', short: phase, commands }],
    run: (context) => runWhole(workflow, context),
  };
}

function* runWhole<Data>(
  workflow: Workflow<Data>,
  context: Context,
): Task<KubeadmError | undefined> {
  const data = yield* workflow.prepare(context, true);
  if (data instanceof KubeadmError) return data;
  const entries = flatten(workflow.phases);
  const skipped = listFlag(context, skipFlag.name) ?? workflow.skipped?.(data) ?? [];
  const invalid = skipped.find((name) => !entries.some(([path]) => path === name));
  if (invalid !== undefined) return new KubeadmError(`invalid phase name: ${invalid}`);
  const isSkipped = (path: string): boolean =>
    skipped.some((name) => `${path}/`.startsWith(`${name}/`));
  const error = yield* runEntries(
    entries.filter(([path]) => !isSkipped(path)),
    data,
  );
  if (error === undefined && workflow.finish) yield* workflow.finish(data);
  return error;
}

function* runEntries<Data>(
  entries: readonly Entry<Data>[],
  data: Data,
): Task<KubeadmError | undefined> {
  for (const [path, { run }] of entries) {
    const error = run && (yield* run(data));
    if (error) return error.wrap(`error execution phase ${path}`);
  }
  return undefined;
}

function phaseCommands<Data>(
  workflow: Workflow<Data>,
  phases: readonly Phase<Data>[],
  prefix: string,
  inherited: readonly Flag[],
): Command[] {
  const known = [...(workflow.flags ?? []), ...(workflow.phaseFlags ?? [])];
  const runnable = (
    phase: Phase<Data>,
    flags: readonly Flag[],
  ): Omit<Command, 'name' | 'short'> => ({
    flags,
    ...(workflow.takesArguments && { takesArguments: true }),
    *run(context) {
      const data = yield* workflow.prepare(context, false);
      return data instanceof KubeadmError
        ? data
        : yield* runEntries(flatten([phase], prefix), data);
    },
  });
  return phases.flatMap((phase): Command[] => {
    const { name, short, long = short, all, flags: names } = phase;
    if (phase.isHidden) return [];
    const flags = names ? known.filter((one) => names.includes(one.name)) : inherited;
    if (phase.phases === undefined) return [{ name, short, long, ...runnable(phase, flags) }];
    const commands = phaseCommands(workflow, phase.phases, `${prefix}${name}/`, flags);
    if (all !== undefined) commands.push({ name: 'all', short: all, ...runnable(phase, flags) });
    return [{ name, short, commands }];
  });
}

function flatten<Data>(phases: readonly Phase<Data>[], prefix = ''): Entry<Data>[] {
  return phases.flatMap((phase): Entry<Data>[] => [
    [prefix + phase.name, phase],
    ...flatten(phase.phases ?? [], `${prefix}${phase.name}/`),
  ]);
}

function formatPhases<Data>(entries: readonly Entry<Data>[]): string {
  const rows = entries
    .filter(([, { isHidden }]) => !isHidden)
    .map(([path, { name, short }]) => {
      const isNested = path !== name;
      return { indent: isNested ? '  ' : '', label: isNested ? `/${name}` : name, short };
    });
  const width = Math.max(...rows.map(({ label }) => label.length)) + 2;
  return rows
    .map(({ indent, label, short }) => `${indent}${label.padEnd(width)}${short}\n`)
    .join('');
}
