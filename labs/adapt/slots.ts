/* What each word of a call stands for, going by its position. */
import { valuesOf, type Call } from './calls.ts';
import { parseKubectl, type Kubectl } from './kubectl.ts';
import {
  crictlOperands,
  etcdOperands,
  findAddresses,
  findInputs,
  findLogins,
  findOutputs,
  findUnits,
  parseAddress,
} from './operands.ts';

export interface Slot {
  readonly word: string;
  /** A resource type such as `pod`, or another role such as `login`. */
  readonly role: string;
}

function slots(role: string, found: readonly (string | undefined)[]): Slot[] {
  return found.flatMap((word) => (word ? { word, role } : []));
}

export function findSlots(call: Call): Slot[] {
  const { args, assignments, program } = call;
  const kubectl = parseKubectl(call);
  const setting = (variable: string, ...options: string[]): string[] => [
    ...assignments.flatMap(([name, value]) => (name === variable ? value : [])),
    ...valuesOf(args, ...options),
  ];
  const etcdSetting = (name: string): string[] =>
    setting(`ETCDCTL_${name.toUpperCase()}`, ...(program === 'etcdctl' ? [`--${name}`] : []));
  const urls = [...etcdSetting('endpoints'), ...valuesOf(args, '--peer-urls')];
  const [noun, verb, operand] = etcdOperands(call);
  const isMember = noun === 'member' && verb !== 'add';
  return [
    ...(kubectl ? findKubectlSlots(kubectl) : []),
    ...slots('login', findLogins(call)),
    ...slots('kubeconfig', setting('KUBECONFIG', ...(kubectl ? ['--kubeconfig'] : []))),
    ...['cacert', 'cert', 'key'].flatMap((name) => slots(name, etcdSetting(name))),
    ...slots('etcd-url', urls.join().split(',')),
    ...slots(
      'etcd-host',
      urls.flatMap((list) => list.split(',').map((url) => parseAddress(url).host)),
    ),
    ...slots('member', [isMember ? operand : noun === 'move-leader' ? verb : undefined]),
    ...slots('snapshot', [noun === 'snapshot' ? operand : undefined]),
    ...slots('runtime', valuesOf(args, '--runtime-endpoint')),
    ...slots('unknown', crictlOperands(call).slice(1, 2)),
    ...slots('time', program === 'journalctl' ? valuesOf(args, '--since', '--until') : []),
    ...slots('unit', findUnits(call)),
    ...slots('version', findVersions(call)),
    ...slots('output', findOutputs(call)),
    ...slots('input', findInputs(call)),
    ...findAddresses(call).flatMap(({ host, port }) => [
      ...slots(/^23[78]\d$/.test(port) ? 'etcd-host' : `host:${port}`, [host]),
      ...slots('port', [port]),
    ]),
  ];
}

function findKubectlSlots({ args, containers, namespace, selector, targets }: Kubectl): Slot[] {
  const nodes = args.map((arg) => /(?:spec\.nodeName|io\/hostname)=([^,]+)/.exec(arg)?.[1]);
  return [
    ...targets.flatMap(({ kind, name }) => [...slots(kind, [name]), ...slots('type', [kind])]),
    ...slots('namespace', [namespace]),
    ...slots('node', nodes),
    ...slots('container', containers),
    ...['memory', 'cpu', 'storage'].flatMap((name) =>
      slots(
        name,
        args.map((arg) => new RegExp(`${name}(?:=|": ?")([^,"]+)`).exec(arg)?.[1]),
      ),
    ),
    ...slots('selector', [selector]),
    ...slots('context', valuesOf(args, '--context')),
    ...slots('image', valuesOf(args, '--image')),
    ...slots('count', valuesOf(args, '--replicas', '--tail', '--min', '--max', '--grace-period')),
    ...slots('revision', valuesOf(args, '--to-revision', '--revision')),
    ...slots('duration', valuesOf(args, '--since', '--timeout')),
    ...slots('port', valuesOf(args, '--port', '--target-port')),
  ];
}

function findVersions({ args, program }: Call): (string | undefined)[] {
  if (program === 'kubeadm' && args[0] === 'upgrade' && /^(?:apply|plan)$/.test(args[1] ?? '')) {
    return args.slice(2).filter((arg) => /^v?(?:1\.|[<{$])/.test(arg));
  }
  if (!program.startsWith('apt')) return [];
  return args.map((arg) => /^kube(?:adm|let|ctl)=(.+)/.exec(arg)?.[1]);
}
