/* The reasons, apparent from a call alone, why the lab can't run it. */
import { operandsOf, type Call } from './calls.ts';
import { BUILTINS, MISSING_FEATURES, PROGRAMS } from './inventory.ts';
import { parseKubectl, type Kubectl } from './kubectl.ts';
import { crictlOperands, etcdOperands } from './operands.ts';
import { findLackingSubcommand } from './subcommands.ts';
import { findNearMiss } from '../shell/near-miss.ts';

const ENDLESS = 'It runs until you press Ctrl-C.';
const EDITOR = 'It opens an editor, so you have to make the change yourself.';

export function isInstalled(program: string): boolean {
  return PROGRAMS.has(program) || BUILTINS.includes(program) || /^(?:for|k|)$/.test(program);
}

/** An array's callback. It needs the later calls, since `docker ps || crictl ps` works anyway. */
export function findMissingProgram(
  call: Call,
  index: number,
  calls: readonly Call[],
): string | undefined {
  const { isOptional, program } = call;
  const hasFallback = isOptional && calls.slice(index + 1).some(doesWork);
  if (isInstalled(program) || hasFallback || /[$/]/.test(program)) return undefined;
  // A typo is the runbook's mistake, which the test should report.
  const isTypo = program.startsWith('k') && !/^kube(?:ctx|ns|one|cm)$/.test(program);
  if (isTypo && findNearMiss(program, ['kubectl'])) return undefined;
  if (program === 'etcd')
    return 'The lab starts etcd itself, and its nodes have no `etcd` program.';
  return `The lab doesn’t have \`${program}\`.`;
}

function doesWork({ program }: Call): boolean {
  return PROGRAMS.has(program) && !/^(?:\[|echo|false|printf|test|true)$/.test(program);
}

/** Dots in a message or a pattern are meant as they are. */
export function isAbbreviated({ args, assignments, program }: Call): boolean {
  const own = /^(?:echo|printf|e?grep|sed|awk)$/.test(program) ? [] : args;
  return [...own, ...assignments.map(([, value]) => value)].some(
    (word) => /…|\.{3}/.test(word) && !/\w \w/.test(word),
  );
}

function findFileToolObstacle({ args, program }: Call): string | undefined {
  const compression = /^(?:-[a-zA-Z]*[zjJ][a-zA-Z]*|--(?:g(?:un)?zip|bzip2|xz|zstd))$/;
  // tar's first argument needs no dash.
  if (program === 'tar' && [`-${args[0]}`, ...args].some((arg) => compression.test(arg))) {
    return 'The lab’s `tar` doesn’t support compression.';
  }
  if (program === 'chroot' && args[0] === '/host') return 'It works only in a node’s debug pod.';
  const [owner = ''] = program === 'chown' ? operandsOf(args) : [];
  const other = owner.split(':').find((name) => !/^(?:root|0|\$.*|)$/.test(name));
  return other && `The lab’s hosts have no user or group \`${other}\`, only root.`;
}

export function findObstacle(call: Call): string | undefined {
  const { args, isBounded, program } = call;
  const kubectl = parseKubectl(call);
  if (/^(?:vim?|nano|editor)$/.test(program)) return EDITOR;
  if (program === 'systemctl' && args[0] === 'edit') return EDITOR;
  if (!isBounded && isEndless(call)) return ENDLESS;
  if (kubectl?.verb === 'kustomize' || kubectl?.args.includes('-k')) {
    return 'The lab doesn’t have Kustomize.';
  }

  const options = args.map((arg) => `${program} ${arg.split('=')[0]}`);
  const subcommand = [program, ...args.slice(0, 2)].join(' ');
  const option =
    [...options, subcommand].find((one) => MISSING_FEATURES.includes(one)) ??
    findLackingSubcommand(call);
  if (option) return `The lab doesn’t have \`${option}\`.`;
  if (kubectl) return findKubectlObstacle(kubectl, isBounded);
  const moved = /^snapshot (?:restore|status)/.exec(etcdOperands(call).join(' '))?.[0];
  if (program === 'etcdctl' && moved) {
    return `The lab has etcd 3.6, where this command is \`etcdutl ${moved}\`.`;
  }
  const [, container = ''] = crictlOperands(call);
  if (/^[\da-f]{10,}$/.test(container)) {
    return 'That container is from another cluster. Use an ID from `crictl ps`.';
  }
  if (program === 'kubeadm' && args[0] === 'join' && /sha256:[^$]/.test(args.join())) {
    return 'It needs this cluster’s token, from `kubeadm token create --print-join-command`.';
  }
  if (program === 'read' && args.some((arg) => /^-\w*[ps]/.test(arg))) {
    return 'It waits for you to type an answer.';
  }
  const [action, ...packages] = /^apt(?:-get)?$/.test(program) ? operandsOf(args) : [];
  const other = packages.find((name) => !/^(?:kube(?:adm|let|ctl)\b|\$)/.test(name));
  if (action === 'install' && other) return `The lab’s apt repository doesn’t have \`${other}\`.`;
  return findFileToolObstacle(call);
}

function isEndless(call: Call): boolean {
  const { args, program } = call;
  const has = (option: RegExp): boolean => args.some((arg) => option.test(arg));
  if (/^(?:journalctl|tail)$/.test(program) || crictlOperands(call)[0] === 'logs') {
    return has(/^(?:-[a-z]*[fF][a-z]*|--follow)$/);
  }
  if (program === 'ping') return !has(/^-\w*[cw]/);
  return program === 'watch' || etcdOperands(call)[0] === 'watch';
}

function findKubectlObstacle(kubectl: Kubectl, isBounded: boolean): string | undefined {
  const { args, inner, verb } = kubectl;
  if (verb === 'edit') return EDITOR;
  if (isBounded || args.includes('--help')) return undefined;
  const option = verb === 'logs' ? /^(?:-f|--follow(?:=true)?)$/ : /^(?:-w|--watch(?:-only)?)$/;
  const isWatch = verb !== 'rollout' && args.some((arg) => option.test(arg));
  const isServer = verb === 'port-forward' || verb === 'proxy';
  return isWatch || isServer || (verb === 'exec' && inner.some(isEndless)) ? ENDLESS : undefined;
}
