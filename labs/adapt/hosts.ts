/* Picks the host for each command. */
import { shorten, type PlannedCommand } from './entry.ts';
import { changesLocalMember, findRemovedId, hostOfMember } from './etcd-member.ts';
import { toOptions, type Guesses } from './guesses.ts';
import { guessHostGroup, listHostGroups } from './host-groups.ts';
import type { Place } from './inventory.ts';
import { findNodes, parseKubectl, withContainerCalls } from './kubectl.ts';
import { guessPlace, type LabHosts } from './lab-hosts.ts';
import { findNeed, namesControlPlane, strictestOf, type Need } from './needs.ts';
import { findInputs, findLogins, findOutputs } from './operands.ts';
import { entersContainer, loginOf, usesKubectl } from './shells.ts';

interface Pick {
  readonly host: string;
  readonly reason: string;
}

const WORKSTATION = 'workstation';
const PLACES: Readonly<Record<Place, string>> = {
  any: 'a host',
  node: 'a node',
  'control-plane': 'a control plane node',
  etcd: 'a host with an etcd member',
  lb: 'the load balancer',
};
const LOCATION = /\b(?:on|onto|into|(?:ssh|in|login|connect) to|from|for) ((?:[^\s,:]+ ?){1,5})/gi;
const BROKEN = /\bon (?:the |an? )?(?:broken|failed|faulty|unhealthy|affected|removed)\b/i;
const ROLE = /\b(?:control[ -]?plane|master|worker|load balancer)/i;
const ROLE_IN_PARENTHESES = /(?<=\()(?:control[ -]?plane|master|worker)s?(?: nodes?)?(?=\))/gi;
/** These work anywhere, but a runbook means them for the node that it's about. */
const HOST_TOOL =
  /^(?:df|free|ip|uptime|lsblk|mount|swapoff|sysctl|modprobe|systemctl|journalctl)$/;
const NETWORK_TOOL = /^(?:curl|ping|nc)$/;
const KUBECONFIG = /^(?:~|\/root)\/\.kube\/config$/;
const STATIC_MANIFEST = /\b(?:etcd|kube-(?:apiserver|scheduler|controller-manager))\.yaml/;
const WORKER_JOIN = /\bkubeadm join\b(?![^]*--(?:control-plane|config))/;
const MAINTENANCE = /^(?:drain|cordon|uncordon)$/;

/** Sets `host` and `on`. A manual step gets only a `host`, and has no effect on the others. */
export function pickHosts(
  commands: readonly PlannedCommand[],
  picker: HostPicker,
  guesses: Guesses,
): void {
  const running = commands.filter(({ manual }) => !manual);
  const groups = groupByState(running);
  for (const [at, command] of commands.entries()) {
    const { fixedHost, headingLine, manual, shell } = command;
    if (headingLine !== commands[at - 1]?.headingLine) {
      const remaining = commands.slice(at).filter((one) => !one.manual);
      if (remaining[0]?.headingLine === headingLine) picker.startSection(remaining);
    }
    const block = running.filter(({ blockLine }) => blockLine === command.blockLine);
    if (shell && !shell.manual && (shell.isClosed || entersContainer(shell))) {
      command.host = picker.hosts.find(loginOf(shell))?.name ?? WORKSTATION;
      if (shell.on && !manual) command.on = shell.on;
    } else if (fixedHost !== undefined) command.host = fixedHost;
    else if (manual) {
      // Naming one host would contradict the text.
      if (guessHostGroup(command, [], picker.hosts, () => true)) continue;
      command.host = picker.pick(command, [...command.uses, command], block)?.host ?? WORKSTATION;
    } else decideHost(command, groups.get(command)!, block, picker, guesses);
    if (!manual) picker.notice(command);
  }
}

function decideHost(
  command: PlannedCommand,
  group: readonly PlannedCommand[],
  block: readonly PlannedCommand[],
  picker: HostPicker,
  guesses: Guesses,
): void {
  const { line, promptHost, text } = command;
  const { hosts } = picker;
  const earlier = group.find(({ host }) => host !== undefined);
  const pick = picker.pick(command, group, block);
  command.host = pick?.host ?? WORKSTATION;
  if (!pick || (pick.host === WORKSTATION && promptHost === undefined)) return;
  const fits = (host: string): boolean =>
    picker.fits(host, needOf(group)?.place, group.some(usesKubectl));
  const every =
    earlier?.host === pick.host
      ? { on: earlier.on, reason: pick.reason }
      : guessHostGroup(command, [...block, ...group], hosts, fits);
  const options = [...toOptions(hosts.machines.map(({ name }) => name)), ...listHostGroups(hosts)];
  const guess = { id: `host:${line}`, line, subject: shorten(text), options };
  const { reason } = every ?? pick;
  command.on = guesses.decide({ ...guess, kind: 'host', chosen: every?.on ?? pick.host, reason });
  command.host = hosts.find(command.on)?.name ?? pick.host;
}

/** Each host has its own shell and disk, so commands that share either must stay together. */
function groupByState(commands: readonly PlannedCommand[]): Map<PlannedCommand, PlannedCommand[]> {
  const groups = new Map(commands.map((command) => [command, [command]]));
  for (const command of commands) {
    for (const used of [...command.uses, ...findKubeconfigWriter(command, commands)]) {
      const [own, other] = [groups.get(command)!, groups.get(used)];
      if (other === undefined || other === own) continue;
      other.push(...own);
      for (const member of own) groups.set(member, other);
    }
  }
  return groups;
}

/** A kubeconfig is backed up, removed or given an owner on the host where it's replaced. */
function findKubeconfigWriter(
  command: PlannedCommand,
  commands: readonly PlannedCommand[],
): PlannedCommand[] {
  const writes = ({ calls }: PlannedCommand): boolean =>
    calls.some((call) => !call.remote && findOutputs(call).some((path) => KUBECONFIG.test(path)));
  const call = command.calls.find(
    ({ args, program, remote }) =>
      !remote &&
      /^(?:mv|cp|rm|chown|chmod)$/.test(program) &&
      args.some((arg) => KUBECONFIG.test(arg)),
  );
  if (call === undefined || writes(command)) return [];
  const writers = commands.filter(writes);
  return call.program.startsWith('ch')
    ? writers.filter(({ line }) => line < command.line).slice(-1)
    : writers.filter(({ line }) => line > command.line).slice(0, 1);
}

function usesKubeletCertificates({ calls }: PlannedCommand): boolean {
  return calls.flatMap(findInputs).some((path) => path.startsWith('/var/lib/kubelet/pki'));
}

/** Every command asks about all the others in its block. */
const knownNeeds = new WeakMap<PlannedCommand, Need[]>();

function needOf(commands: readonly PlannedCommand[]): Need | undefined {
  for (const one of commands) if (!knownNeeds.has(one)) knownNeeds.set(one, listNeeds(one));
  return strictestOf(commands.flatMap((one) => knownNeeds.get(one)!));
}

function listNeeds({ calls, context, filled }: PlannedCommand): Need[] {
  // In `kubectl exec … $(pgrep …)`, the process is the container's and not a node's.
  const isExec = calls.some((call) => parseKubectl(call)?.verb === 'exec');
  const own = calls
    .filter(({ program, remote }) => !remote && !(isExec && /^(?:pgrep|pidof|ps)$/.test(program)))
    .flatMap((call) => findNeed(call) ?? []);
  // As in `crictl ps | grep etcd`. A join names the API server wherever it runs.
  const isNamed = /\bkubeadm join\b/.test(filled)
    ? filled.includes('--control-plane')
    : namesControlPlane(filled);
  const isStricter =
    own[0]?.place === 'node' && (isNamed || STATIC_MANIFEST.test(context[0] ?? ''));
  const component: Need = { place: 'control-plane', what: 'a control plane component' };
  return isStricter || /^alias .*etcdctl/.test(filled) ? [...own, component] : own;
}

export class HostPicker {
  readonly hosts: LabHosts;
  readonly #values: ReadonlyMap<string, string>;
  /** The host whose etcd member the runbook removes. */
  readonly #removed: string | undefined;
  /** The node that the runbook dealt with last. */
  #current: string | undefined;
  /** The host that has been reset, and hasn't joined again. */
  #reset: string | undefined;
  readonly #placed: PlannedCommand[] = [];

  constructor(
    hosts: LabHosts,
    values: ReadonlyMap<string, string>,
    commands: readonly PlannedCommand[],
  ) {
    const id = findRemovedId(commands.flatMap(({ calls }) => withContainerCalls(calls)));
    this.#removed = hosts.find(hostOfMember(id))?.name;
    this.hosts = hosts;
    this.#values = values;
  }

  /** The steps that lead up to a drain are for the node that is drained. */
  startSection(remaining: readonly PlannedCommand[]): void {
    const section = remaining.filter((one) => one.headingLine === remaining[0]!.headingLine);
    const isUpgrade = section.some(({ filled }) => /\binstall\b.* kubeadm/.test(filled));
    const [next] = findNodes(
      (isUpgrade ? remaining : section).flatMap(({ calls }) => calls),
      MAINTENANCE,
    );
    this.#current = this.hosts.find(next)?.name ?? this.#current;
  }

  notice(command: PlannedCommand): void {
    const { calls, filled, host } = command;
    this.#placed.push(command);
    if (/\bkubeadm reset(?! phase (?!remove-etcd))/.test(filled) && host !== WORKSTATION)
      this.#reset = host;
    if (/\bkubeadm (?:join|init(?! phase))/.test(filled)) this.#reset = undefined;
    const targets = calls.flatMap((call) => parseKubectl(call)?.targets ?? []);
    const node = this.hosts.find(targets.find(({ kind }) => kind === 'node')?.name);
    this.#current = node?.name ?? (host === WORKSTATION ? this.#current : host);
  }

  pick(
    command: PlannedCommand,
    group: readonly PlannedCommand[],
    block: readonly PlannedCommand[],
  ): Pick | undefined {
    const login = this.hosts.find(loginOf(command));
    if (login && command.isClosed) return undefined;
    if (login) {
      const terminal = `${login.name}’s terminal`;
      const reason = `This SSH session has no \`exit\`, so its commands run in ${terminal}.`;
      return { host: login.name, reason };
    }
    const need = needOf(group);
    const hasKubectl = group.some(usesKubectl);
    const isLocal = !hasKubectl && !command.calls.some(({ program }) => program === 'ssh');
    const wanted = need ?? (isLocal ? needOf(block) : undefined);
    const earlier = group.find(({ host }) => host !== undefined);
    const neighbor = block.findLast(({ host }) => host !== undefined && host !== WORKSTATION);
    const uses =
      need &&
      `It ${needOf([command]) ? 'uses' : 'goes with'} ${need.what}, ` +
        `so it has to run on ${PLACES[need.place]}.`;
    const reason = uses ?? 'Other commands in its block run there.';
    const fallbacks = [
      neighbor?.host,
      ...(wanted?.place === 'node' && needOf(block)?.place === 'node' ? [this.#current] : []),
      ...[needOf(block)?.place, wanted?.place, 'control-plane' as const].map(
        (place) => place && this.hosts.at(place)[0]!.name,
      ),
      ...(this.#reset && wanted ? this.hosts.at(wanted.place).map(({ name }) => name) : []),
    ];
    const candidates = [
      this.#fromPrompt(command, wanted),
      offer(earlier?.host, `It shares a variable or a file with line ${earlier?.line}.`),
      need || isLocal ? this.#fromRemoval(command, group) : undefined,
      this.#fromLogin(command, block),
      need || isLocal ? this.#fromProse(command, need !== undefined) : undefined,
      this.#fromCertificates(command),
      ...(wanted ? fallbacks.map((host) => offer(host, reason)) : []),
      isLocal ? this.#fromSurroundings(command) : undefined,
      offer(WORKSTATION, 'It needs nothing from a node.'),
    ];
    const fitting = candidates.filter((one) => one && this.fits(one.host, need?.place, hasKubectl));
    const avoided = earlier ? [] : this.#listAvoided(command);
    return fitting.find((one) => !avoided.includes(one!.host)) ?? fitting[0];
  }

  #fromCertificates(command: PlannedCommand): Pick | undefined {
    if (!usesKubeletCertificates(command)) return undefined;
    const earlier = this.#placed.findLast(usesKubeletCertificates);
    return offer(earlier?.host, `Line ${earlier?.line} uses that kubelet’s certificates.`);
  }

  #fromSurroundings({ calls, headingLine }: PlannedCommand): Pick | undefined {
    const previous = this.#placed.at(-1);
    const isStillThere = previous?.headingLine === headingLine && previous.on === this.#current;
    const isAboutHost = calls.some(
      ({ program }) => HOST_TOOL.test(program) || (isStillThere && NETWORK_TOOL.test(program)),
    );
    return isAboutHost
      ? offer(this.#current, 'The steps around it are about that host.')
      : undefined;
  }

  /** A host doesn't connect to itself, and a removed member can't change the membership. */
  #listAvoided({ calls, filled }: PlannedCommand): (string | undefined)[] {
    const targets = calls.flatMap(findLogins).map((login) => this.hosts.find(login)?.name);
    if (/\betcdctl\b|\bkubeadm (?:token|init phase upload-)/.test(filled))
      targets.push(this.#reset);
    return /\bmember (?:add|remove|list)\b/.test(filled) ? [...targets, this.#removed] : targets;
  }

  #fromRemoval(
    { context, filled }: PlannedCommand,
    group: readonly PlannedCommand[],
  ): Pick | undefined {
    if (this.#removed === undefined || WORKER_JOIN.test(filled)) return undefined;
    const isThere =
      BROKEN.test(context[0] ?? '') ||
      group.some(({ calls }) => calls.some((call) => !call.remote && changesLocalMember(call)));
    return isThere
      ? offer(this.#removed, 'The runbook removes that host’s etcd member.')
      : undefined;
  }

  /** A login without an `exit` doesn't reach into a later block that needs another kind of host. */
  #fromLogin({ shell }: PlannedCommand, block: readonly PlannedCommand[]): Pick | undefined {
    const host = shell && this.hosts.find(loginOf(shell))?.name;
    if (shell === undefined || host === undefined) return undefined;
    const reaches = block.includes(shell) || this.fits(host, needOf(block)?.place, false);
    return reaches ? offer(host, `Line ${shell.line} logs in to that host.`) : undefined;
  }

  fits(host: string, place: Place | undefined, hasKubectl: boolean): boolean {
    const { role } = this.hosts.find(host)!;
    if (hasKubectl && role !== 'workstation' && role !== 'control-plane') return false;
    if (place === undefined) return true;
    if (place === 'node') return role === 'worker' || role === 'control-plane';
    return this.hosts.at(place).some(({ name }) => name === host);
  }

  #fromPrompt({ promptHost }: PlannedCommand, need: Need | undefined): Pick | undefined {
    if (promptHost === undefined) return undefined;
    const place = guessPlace(promptHost) ?? need?.place;
    const known = this.hosts.find(this.#values.get(promptHost) ?? promptHost);
    const host = known ?? (place && this.hosts.pair(promptHost, place));
    return offer(host?.name, `Its prompt names ${promptHost}.`);
  }

  /** @param needsHost whether a mere mention of a role, as in a heading, is enough */
  #fromProse({ context }: PlannedCommand, needsHost: boolean): Pick | undefined {
    for (const text of context) {
      const plain = text.replaceAll(/[`*]/g, '').replaceAll(/\s+/g, ' ');
      const phrases = [...plain.matchAll(LOCATION)].map(([, phrase]) => phrase!).toReversed();
      phrases.push(...(plain.match(ROLE_IN_PARENTHESES) ?? []));
      const isHeading = needsHost && text.startsWith('#');
      for (const phrase of isHeading ? [...phrases, plain] : phrases) {
        // A host in a heading is what the section is about, not always where it's done.
        const names = phrase === plain ? [] : (phrase.match(/[\w.-]*\w/g) ?? []);
        const name = names.find((one) => this.hosts.find(this.#values.get(one) ?? one));
        const named = name && this.hosts.find(this.#values.get(name) ?? name)!.name;
        if (named) return offer(named, `The text above it mentions ${name}.`);
        const role = ROLE.exec(phrase)?.[0] ?? (needsHost ? '' : /\bnode\b/.exec(phrase)?.[0]);
        if (!role) continue;
        const all = this.hosts.at(guessPlace(role)!).map((host) => host.name);
        const other = /\b(?:other|second|remaining|additional)\b/i.test(phrase)
          ? all[1]
          : undefined;
        const current = /worker|node/i.test(role) && all.find((one) => one === this.#current);
        return offer(other ?? (current || all[0]), `The text above it says “${role}”.`);
      }
    }
    return undefined;
  }
}

function offer(host: string | undefined, reason: string): Pick | undefined {
  return host === undefined ? undefined : { host, reason };
}
