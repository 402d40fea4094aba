import { addTypes, kinds } from '../../../cluster/api/index.ts';
import { moreTypeTable } from '../../../cluster/api/more-type-table.ts';
import type { Completion, CompletionQuery } from '../../completion.ts';
import { commands } from './commands.ts';
import { completeFields } from '../commands/explain/index.ts';
import { globalFlags } from './flags.ts';

// Register all schemas up front, because completion is synchronous and can't load them on demand.
addTypes(moreTypeTable);

const resources = kinds.flatMap(({ plural, shortNames }) => [plural, ...shortNames]);

/** Commands that take `TYPE NAME...` or `TYPE/NAME`. */
const takesTypes = new Set([
  ...[
    'get',
    'debug',
    'describe',
    'delete',
    'label',
    'annotate',
    'edit',
    'explain',
    'patch',
    'wait',
  ],
  ...['scale', 'autoscale', 'expose', 'set image', 'set env', 'set resources'],
  ...['set selector', 'set serviceaccount'],
  ...['history', 'pause', 'restart', 'resume', 'status', 'undo'].map((verb) => `rollout ${verb}`),
]);

/** Commands whose first argument names an object of a fixed resource type. */
const takesNames: ReadonlyMap<string, string> = new Map([
  ...['cordon', 'drain', 'uncordon'].map((verb) => [verb, 'nodes'] as const),
  ...['exec', 'logs', 'port-forward'].map((verb) => [verb, 'pods'] as const),
]);

/** Resolves a plural, singular or short resource name to its kind. */
function kindNamed(name: string): string | undefined {
  return kinds.find(({ plural, shortNames, singular }) =>
    [plural, singular, ...shortNames].includes(name),
  )?.kind;
}

/** Source: kubectl pkg/util/completion */
export const completeKubectl: Completion = (words) => {
  const last = words.at(-1) ?? '';
  const { args, flags, open } = splitWords(words.slice(1, -1));
  if (open === 'namespace') return namesOf('namespaces', [], last);
  if (open !== undefined) return [];
  const { name: command = '', flags: own = [] } =
    commands.findLast(({ name }) => `${args.join(' ')} `.startsWith(`${name} `)) ?? {};
  if (last.startsWith('-')) {
    const names = [...own, ...globalFlags].map(({ name }) => `--${name}`);
    return [...new Set(names)].filter((name) => name.startsWith(last)).sort();
  }
  const given = args.slice(command === '' ? 0 : command.split(' ').length);
  if (command === 'explain' && last.includes('.')) {
    return completeFields(last, kindNamed).filter((word) => word.startsWith(last));
  }
  const only = takesNames.get(command);
  if (only !== undefined) return given.length === 0 ? namesOf(only, flags, last) : [];
  if (takesTypes.has(command) && command !== 'explain') {
    const [type] = given;
    if (last.includes('/')) return namesOf(last.slice(0, last.indexOf('/')), flags, last);
    if (type !== undefined && !type.includes('/')) return namesOf(type, flags, last, given);
  }
  const prefix = args.length === 0 ? '' : `${args.join(' ')} `;
  const next = commands
    .filter(({ name }) => name.startsWith(prefix))
    .map(({ name }) => name.slice(prefix.length).split(' ')[0]!);
  const offered = takesTypes.has(command) && given.length === 0 ? resources : next;
  return [...new Set(offered)].filter((word) => word.startsWith(last)).sort();
};

/** Completes object names by running `kubectl get`. Keeps the `TYPE/` prefix if `last` has one. */
function namesOf(
  type: string,
  flags: readonly string[],
  last: string,
  given: readonly string[] = [],
): CompletionQuery | readonly string[] {
  if (!/^[\w.,-]+$/.test(type)) return [];
  const before = last.slice(0, last.indexOf('/') + 1);
  return {
    line: ['kubectl get', type, '-o name --request-timeout=5s', ...flags].join(' '),
    read: (output) =>
      output
        .split('\n')
        .map((name) => before + name.slice(name.indexOf('/') + 1))
        .filter((name) => name !== before && !given.includes(name)),
  };
}

interface Words {
  readonly args: readonly string[];
  /** Global flags such as `--context` and `-n`, which are passed on to the name lookup. */
  readonly flags: readonly string[];
  /** The flag whose value is being completed, if any. */
  readonly open: string | undefined;
}

function splitWords(words: readonly string[]): Words {
  const args: string[] = [];
  const flags: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (!word.startsWith('-')) {
      args.push(word);
      continue;
    }
    const flag = globalFlags.find(({ name, short }) => {
      return word === `--${name}` || word === `-${short}` || word.startsWith(`--${name}=`);
    });
    if (!flag) continue;
    flags.push(word);
    if (flag.implied !== undefined || word.includes('=')) continue;
    if (at === words.length - 1) return { args, flags, open: flag.name };
    flags.push(words[++at]!);
  }
  return { args, flags, open: undefined };
}

export const kubectlCompletions: ReadonlyMap<string, Completion> = new Map([
  ['kubectl', completeKubectl],
]);
