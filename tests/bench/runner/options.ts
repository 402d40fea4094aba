/* The command line of `npm run bench`, and the figures that it selects. */
import type { Figure, Workload } from '../figure.ts';

/** A mistake in the command, reported without a stack trace. */
export class UsageError extends Error {}

const USAGE = 'Usage: npm run bench -- [WORD] [--update | --against CHECKOUT_OR_REF [RUNS]]';
const DEFAULT_RUNS = 6;

export interface Options {
  readonly word: string;
  readonly isUpdate: boolean;
  readonly against: string | undefined;
  readonly runs: number;
}

export function parseOptions(args: readonly string[]): Options {
  const rest = [...args];
  const words: string[] = [];
  let [isUpdate, runs] = [false, DEFAULT_RUNS];
  let against: string | undefined;
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--update') isUpdate = true;
    else if (arg === '--against') {
      against = rest.shift();
      if (!against || against.startsWith('-')) throw new UsageError(USAGE);
      if (/^\d+$/.test(rest[0] ?? '')) runs = Number(rest.shift());
    } else if (arg.startsWith('--')) throw new UsageError(USAGE);
    else words.push(arg);
  }
  if (words.length > 1 || runs < 1 || (isUpdate && against)) throw new UsageError(USAGE);
  return { word: words[0] ?? '', isUpdate, against, runs };
}

/** The workloads that have to run, each with only its selected figures. */
export function select(workloads: readonly Workload[], options: Options): Workload[] {
  const { word, isUpdate, against } = options;
  const isEligible = ({ compare, marginPercent }: Figure): boolean => {
    if (against !== undefined) return word ? compare !== undefined : compare === 'always';
    return !isUpdate || marginPercent !== undefined;
  };
  // A word that ends in `.ts` matches the end of an id, as in `deployment-100.ts`.
  const matches = ({ id }: Figure): boolean =>
    word.endsWith('.ts') ? id.endsWith(word.slice(0, -3)) : id.includes(word);
  const selected = workloads
    .map((one) => ({ ...one, figures: one.figures.filter(isEligible).filter(matches) }))
    .filter(({ figures }) => figures.length > 0);
  if (selected.length > 0) return selected;
  const lines = workloads
    .map(({ figures }) => figures.filter(isEligible).map(({ id }) => id))
    .filter((ids) => ids.length > 0)
    .map((ids) => `  ${ids.join(' ')}`);
  throw new UsageError([`No figure matches '${word}'. Choose from:`, ...lines].join('\n'));
}
