/* A beginner's usual slips, recognized from what the latest command line printed. */
import type { LabView, ProgramRun } from '../../definition/lesson.ts';
import { apiCallsOf, findObjects, kindOf, parseTarget } from '../kinds/object-target.ts';
import { EXIT_FIRST, isInSshSession } from '../ssh-session.ts';

interface Line {
  readonly shown: string;
  /** The line's programs, without the `ssh` and `bash` that started them. */
  readonly programs: readonly ProgramRun[];
  readonly view: LabView;
}

/** A slip's error is at the end of what a line printed. */
const ERROR_MAX_CHARS = 1_000;
const COMMANDS = `kubectl kubeadm etcdctl etcdutl crictl systemctl journalctl iptables iptables-save
  curl wget ssh grep pkill openssl nslookup`.split(/\s+/);
const NODE_TOOLS = /^(kubeadm|crictl|ctr|etcdutl|etcdctl|iptables\S*)$/;
/** The kinds that a reader most often names without their type. */
const USUAL_RESOURCES = ['deployments', 'pods', 'nodes', 'services', 'configmaps', 'secrets'];

/** The ways in which the simulator says that it lacks a real command or option. */
const LIMITS = [
  /(not|n['’]t) (modell?ed|simulated|supported|available) (in|by) this lab/i,
  /not part of this lab/i,
  /(this|the) lab (supports only|only supports|does(n['’]t| not) (model|simulate|support|have))/i,
];
/** The program carried on after such a line, so it failed for another reason. */
const ONLY_WARNS = /warning|notice|ignored|no effect|: using /i;

const slips = [
  findTypography,
  findForgottenExit,
  findUnknownCommand,
  findWrongHost,
  findLabLimit,
  findKubectlUsage,
  findNamespace,
];

export function findSlip(view: LabView): string | undefined {
  const { atUs, shown } = view.latestLine!;
  const programs = view.programs
    .slice(-30)
    .filter((one) => one.atUs >= atUs && !/^(ssh|bash|sudo)\b/.test(one.command));
  const line = { programs, shown: shown().slice(-ERROR_MAX_CHARS), view };
  return slips.reduce<string | undefined>((found, find) => found ?? find(line), undefined);
}

/** The shell may refuse a line before it starts any program. */
export function findShellLimit({ latestLine }: LabView): string | undefined {
  return explainLimit(
    latestLine
      ?.shown()
      .slice(-ERROR_MAX_CHARS)
      .match(/^-?(ba)?sh: .*/gm) ?? [],
  );
}

function findLabLimit({ programs, view }: Line): string | undefined {
  const errors = programs.flatMap(({ code, output }) => (code === 0 ? [] : output.split('\n')));
  return explainLimit(errors) ?? findShellLimit(view);
}

function explainLimit(lines: readonly string[]): string | undefined {
  return lines.some((line) => !ONLY_WARNS.test(line) && LIMITS.some((one) => one.test(line)))
    ? 'This lab doesn’t simulate that, so it isn’t your mistake. Try another way.'
    : undefined;
}

function findTypography({ programs, shown }: Line): string | undefined {
  const typed = programs.flatMap(({ code, command }) => (code === 0 ? [] : command)).join(' ');
  const text = `${typed} ${/^.*(not found|unknown|invalid).*$/im.exec(shown)?.[0] ?? ''}`;
  if (/[–—]/.test(text)) {
    return 'Your keyboard turned the hyphens into a long dash. Type `-` or `--` again.';
  }
  return /[“”‘’]/.test(typed)
    ? 'Your keyboard typed curly quotes, and the shell needs straight ones: `\'` or `"`.'
    : undefined;
}

/** What failed only works on the workstation, or on another node. */
function findForgottenExit({ programs, view }: Line): string | undefined {
  const last = programs.findLast(({ code }) => code !== 0);
  if (last === undefined || !isInSshSession(last, view)) return undefined;
  const { command, machine, output } = last;
  if (lacksKubeconfig(last))
    return `\`kubectl\` isn’t set up on \`${machine}\`. ${EXIT_FIRST}, and try again.`;
  const role = view.scene.machines.find(({ name }) => name === machine)?.role;
  if (command.startsWith('etcdctl') && role === 'worker' && output.includes('127.0.0.1:2379')) {
    return `etcd isn’t on \`${machine}\`. ${EXIT_FIRST}, then \`ssh\` to a host that has it.`;
  }

  if (!/No such file|does not exist/i.test(output)) return undefined;
  const names = command.split(/[ =]/).map((word) => word.replace(/^(\.|~|\/root)\//, ''));
  const isOn = (host: string, name: string): boolean =>
    view.file?.(host, `/root/${name}`) !== undefined;
  const file = names.find((name) => isOn('workstation', name) && !isOn(machine, name));
  return (
    file && `\`${file}\` is on the workstation, not \`${machine}\`. ${EXIT_FIRST}, and try again.`
  );
}

function lacksKubeconfig({ command, output }: ProgramRun): boolean {
  return command.startsWith('kubectl') && output.includes('localhost:8080');
}

function findUnknownCommand({ shown }: Line): string | undefined {
  const name = /(\S{1,40}): command not found/.exec(shown)?.[1];
  if (name === undefined) return undefined;
  if (NODE_TOOLS.test(name))
    return `\`${name}\` isn’t on this host. Run it on a node, with \`ssh\`.`;
  const meant = COMMANDS.find((one) => one !== name && isNear(one, name.toLowerCase()));
  if (meant === undefined) return undefined;
  return meant === name.toLowerCase()
    ? `Commands are case-sensitive. Type \`${meant}\`, in lowercase.`
    : `There’s no command \`${name}\`. Did you mean \`${meant}\`?`;
}

/** Whether the words differ by at most two characters, in a row. */
function isNear(word: string, typed: string): boolean {
  let start = 0;
  while (start < word.length && word[start] === typed[start]) start++;
  let end = 0;
  const room = Math.min(word.length, typed.length) - start;
  while (end < room && word.at(-1 - end) === typed.at(-1 - end)) end++;
  return (
    Math.max(word.length, typed.length) - start - end <= 2 && start + end >= 1 + word.length / 3
  );
}

function findWrongHost({ programs }: Line): string | undefined {
  const last = programs.findLast(({ code }) => code !== 0);
  if (last === undefined) return undefined;
  const { command, machine, output } = last;
  const [name] = command.split(' ');
  if (name === 'etcdctl' && /conflicting environment variable/.test(output)) {
    const variable = /ETCDCTL_\w+/.exec(output)?.[0] ?? 'that variable';
    return (
      `This lab sets \`${variable}\` for you, and \`etcdctl\` refuses to get it twice. Replace ` +
      `the flag with \`${variable}=…\` in front of the command, or drop it to use the lab’s value.`
    );
  }
  if (machine !== 'workstation') {
    if (!lacksKubeconfig(last)) return undefined;
    return `\`kubectl\` isn’t set up on \`${machine}\`. Run it on the workstation, without \`ssh\`.`;
  }
  if (name === 'etcdctl' && output.includes('127.0.0.1:2379')) {
    return 'etcd isn’t on your workstation. Run `etcdctl` on its host, with `ssh`.';
  }
  const isNodePath = /\/(etc\/(kubernetes|cni|haproxy)|var\/(lib|log)\/\w)/.test(command);
  const isMissing = isNodePath && /No such file/.test(output);
  const isNodeProcess = /^(systemctl|pkill|killall|crictl) .*(kube|etcd|container|ha)/.test(
    command,
  );
  return isMissing || isNodeProcess
    ? 'That ran on your workstation, which isn’t a node. Put `ssh` and the host’s name in front.'
    : undefined;
}

function findKubectlUsage({ programs, view }: Line): string | undefined {
  const last = programs.findLast(
    ({ code, command }) => code !== 0 && command.startsWith('kubectl'),
  );
  if (last === undefined) return undefined;
  const { command, output } = last;
  const [, verb, first = ''] = command.split(' ');
  const resource = USUAL_RESOURCES.find((one) => isObject(view, `${one}/${first}`));
  const type = resource && kindOf(resource).toLowerCase();
  if (verb === 'scale' && !command.includes('--replicas')) {
    const example = `kubectl scale deployment ${type ? first : 'NAME'} --replicas=N`;
    return `\`kubectl scale\` takes a type, a name and a flag: \`${example}\`.`;
  }
  if (/doesn't have a resource type/.test(output)) {
    return type
      ? `Put the type before the name: \`kubectl ${verb} ${type} ${first}\`.`
      : `\`${first}\` isn’t a type of object. Check its spelling, and put the type first.`;
  }
  const unknown = /unknown (command|flag|shorthand flag):? ("?[^\s"]+"?)/.exec(output);
  if (unknown === null) return undefined;
  const word = unknown[2]!.replace(/["']/g, '');
  return word === word.toLowerCase()
    ? `kubectl has no ${unknown[1]} \`${word}\`. Check its spelling.`
    : `kubectl is case-sensitive, and has no ${unknown[1]} \`${word}\`.`;
}

function isObject(view: LabView, object: string): boolean {
  return /^[\w:-]+\/[\w.-]+$/.test(object) && findObjects(view, parseTarget(object)).length > 0;
}

function findNamespace({ programs, view }: Line): string | undefined {
  const call = programs.flatMap(apiCallsOf).find(({ status }) => status === 404);
  if (call?.namespace !== 'default') return undefined;
  return isObject(view, `kube-system:${call.resource}/${call.name}`)
    ? `\`${call.name}\` is in the namespace \`kube-system\`. Add \`-n kube-system\`.`
    : undefined;
}
