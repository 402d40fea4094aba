/* Reads which objects a kubectl call is about. */
import { findCalls, operandsOf, valuesOf, type Call } from './calls.ts';
import { findKind, words } from './inventory.ts';

export interface Target {
  /** The singular name, or the type as written if the lab doesn't have it. */
  readonly kind: string;
  /** Empty for a list. */
  readonly name: string;
}

export interface Kubectl {
  readonly verb: string;
  /** As in `rollout undo`. Empty for a verb without subcommands. */
  readonly subcommand: string;
  /** Those before `--`. */
  readonly args: readonly string[];
  readonly namespace: string | undefined;
  readonly selector: string | undefined;
  readonly targets: readonly Target[];
  readonly containers: readonly string[];
  /** What it runs in a container. */
  readonly inner: readonly Call[];
}

const VALUE_OPTIONS = words(`
  namespace selector output container filename context kubeconfig field-selector sort-by image type
  patch replicas timeout tail since since-time for grace-period port target-port name template as
  from from-literal from-file to-revision revision restart overrides raw server token limits
  requests min max cpu-percent target copy-to profile labels env address request-timeout
  patch-file subresource as-group user cluster pod-selector label-columns limit-bytes types`);
const VALUE_OPTION = new RegExp(`^(?:-[nlocfpLkv]|--(?:${VALUE_OPTIONS.join('|')}))$`);
const TAKES_TYPE = words(`get describe delete edit patch label annotate scale autoscale expose wait
  taint top rollout set`);

function findOwnArgs({ args }: Call): readonly string[] {
  return args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
}

/** The verb, and the other words before `--` that aren't options. */
export function kubectlOperands(call: Call): string[] {
  const args = findOwnArgs(call);
  // For `logs`, these two are --follow and --previous.
  const plain = args.includes('logs') ? args.filter((arg) => !/^-[fp]$/.test(arg)) : args;
  return operandsOf(plain, VALUE_OPTION);
}

export function parseKubectl(call: Call): Kubectl | undefined {
  if (call.program !== 'kubectl' && call.program !== 'k') return undefined;
  const args = findOwnArgs(call);
  const end = args.length;
  const [verb = '', ...operands] = kubectlOperands(call);
  const hasSubcommand = /^(?:rollout|set|config|certificate|auth|cluster-info)$/.test(verb);
  const subcommand = hasSubcommand ? (operands.shift() ?? '') : '';
  const images = subcommand === 'image' ? operands.filter((one) => /^[^*]+=/.test(one)) : [];
  const command = verb === 'exec' && end === call.args.length ? operands : call.args.slice(end);
  const quoted = command.slice(1).map((word) => `'${word.replaceAll("'", '"')}'`);
  const copied =
    verb === 'cp' ? operands.flatMap((one) => /^([^/:]+)\/[^/:]+:/.exec(one)?.[1] ?? []) : [];
  return {
    verb,
    subcommand,
    args,
    namespace: copied[0] ?? valuesOf(args, '-n', '--namespace')[0],
    selector: valuesOf(args, '-l', '--selector')[0],
    targets: findTargets(verb, subcommand, operands),
    containers: [
      ...(verb === 'debug' ? valuesOf(args, '--target') : valuesOf(args, '-c', '--container')),
      ...images.map((image) => image.split('=')[0]!),
    ],
    inner: findCalls(quoted.join(' ')),
  };
}

export function parseTarget(word: string, defaultType: string): Target {
  const [, type = defaultType, name = word] = /^([\w.]+|<[^<>]*>)\/(.*)/.exec(word) ?? [];
  return { kind: findKind(type) ?? type, name };
}

function findTargets(verb: string, subcommand: string, operands: readonly string[]): Target[] {
  // Labels, taints and images follow the names.
  const names = operands.filter((one) => !/=|-$|:(?:Prefer)?No[SE]/.test(one));
  const [first, ...rest] = names;
  if (first === undefined) return [];
  if (/^(?:drain|cordon|uncordon)$/.test(verb)) return names.map((one) => parseTarget(one, 'node'));
  if (/^(?:logs|exec|attach|port-forward|debug|run)$/.test(verb))
    return [parseTarget(first, 'pod')];
  if (verb === 'certificate') return [parseTarget(first, 'csr')];
  if (subcommand === 'use-context') return [{ kind: 'context', name: first }];
  if (verb === 'cp') {
    const pods = names.flatMap((one) => /([^/:]+):/.exec(one)?.[1] ?? []);
    return pods.map((name) => ({ kind: 'pod', name }));
  }
  if (verb === 'create') {
    const name = rest[/^(?:secret|service|svc)$/.test(first) ? 1 : 0] ?? '';
    return [parseTarget(name, first === 'token' ? 'sa' : first)];
  }
  if (!TAKES_TYPE.includes(verb)) return [];
  if (first.includes('/')) {
    return names.filter((one) => one.includes('/')).map((one) => parseTarget(one, ''));
  }
  return first
    .split(',')
    .flatMap((type) => (rest.length > 0 ? rest : ['']).map((name) => parseTarget(name, type)));
}

/** Whether it leaves the terminal in a container's shell or another interactive program. */
export function opensShell({ args, inner, verb }: Kubectl): boolean {
  if (!/^(?:exec|run|debug|attach)$/.test(verb)) return false;
  if (!args.some((arg) => /^(?:-it|-ti|-t|--tty)$/.test(arg))) return false;
  return inner.every(({ args: own, program }) => {
    const operands = operandsOf(own).filter((one) => !one.endsWith('sh'));
    return program === 'chroot' ? operands.length === 1 : program.endsWith('sh') && !operands[0];
  });
}

/** The calls, followed by those that they run in containers. */
export function withContainerCalls(calls: readonly Call[]): Call[] {
  return [...calls, ...calls.flatMap((call) => parseKubectl(call)?.inner ?? [])];
}

/** The nodes that the calls name with one of these verbs. */
export function findNodes(calls: readonly Call[], verbs: RegExp): string[] {
  return calls
    .flatMap((call) => parseKubectl(call) ?? [])
    .flatMap(({ targets, verb }) => (verbs.test(verb) ? targets.map(({ name }) => name) : []));
}
