// The command line of the three run.ts scripts.
import { parseArgs } from 'node:util';
// A run must be set up as its test was: on-demand modules loaded, and shared values frozen.
import '../setup.ts';

export interface RunArguments<Bug> {
  readonly seeds: readonly string[];
  readonly plan: string | undefined;
  readonly bugs: ReadonlySet<Bug>;
  readonly isBrief: boolean;
}

/** Exits on an unknown plan or bug, which would otherwise run something else without a word. */
export function readRunArguments<Bug extends string>(
  plans: readonly string[],
  bugs: readonly Bug[],
): RunArguments<Bug> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      from: { type: 'string' },
      to: { type: 'string' },
      bug: { type: 'string', multiple: true },
      plan: { type: 'string' },
      brief: { type: 'boolean' },
    },
  });
  const seeds = [...positionals];
  const last = Number(values.to ?? values.from ?? -1);
  for (let seed = Number(values.from ?? 0); seed <= last; seed++) seeds.push(String(seed));
  return {
    seeds,
    plan: values.plan === undefined ? undefined : choose('plan', values.plan, plans),
    bugs: new Set(values.bug?.map((bug) => choose('bug', bug, bugs))),
    isBrief: values.brief ?? false,
  };
}

function choose<Name extends string>(option: string, value: string, names: readonly Name[]): Name {
  const found = names.find((name) => name === value);
  if (found !== undefined) return found;
  console.error(
    `Unknown --${option} ${value}. Known: ${[...new Set(names)].join(', ') || 'none'}.`,
  );
  return process.exit(2);
}
