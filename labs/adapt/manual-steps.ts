/*
 * Decides which commands the lab can't run, and says why. A command that is merely likely to fail
 * still runs, so that the test reports it.
 */
import { findNearMiss } from '../shell/near-miss.ts';
import { isPromQl } from '../markdown/promql.ts';
import { findCalls, withoutComments, type Call } from './calls.ts';
import { shorten, type PlannedCommand } from './entry.ts';
import type { Files } from './files.ts';
import type { Guesses } from './guesses.ts';
import { BUILTINS, findKind, PORTS, STAND_IN_PROGRAMS, UNITS } from './inventory.ts';
import { parseKubectl, type Kubectl } from './kubectl.ts';
import { IP_ADDRESS, type LabHosts } from './lab-hosts.ts';
import { findMissingProgram, findObstacle, isAbbreviated, isInstalled } from './obstacles.ts';
import { findAddresses, findInputs, findUnits, isLoopback, type Address } from './operands.ts';
import { findPlaceholders } from './placeholders.ts';
import { entersContainer } from './shells.ts';
import { findLackingSubcommand } from './subcommands.ts';
import { findUpgradeStep, type Upgrade } from './upgrade.ts';
import { findReadVariables } from './variables.ts';

const INTERNET = /\.(?:com|org|net|io|dev|sh|co|cloud|ai|edu|gov|[a-z]{2}\.[a-z]{2})$/;
const COMMON_TYPES = ['pods', 'nodes', 'deployment', 'configmap', 'namespace', 'statefulset'];
const SHELL_WORDS = [...BUILTINS, 'for', 'test', 'true', 'false'];
/** Reasons why a reader can't or shouldn't do the step in the lab either. */
const IMPOSSIBLE = /^(?:The lab|The pod|There is nothing|It removes|It’s a PromQL)/;
const DEFINITION = /^\s*(?:alias ([\w-]+)=|function ([\w-]+)|([\w-]+) ?\(\))/;

export class ManualSteps {
  readonly #hosts: LabHosts;
  readonly #files: Files;
  readonly #unbound: readonly string[];
  readonly #upgrade: Upgrade | undefined;
  /** The last command to set each variable, alias or function. */
  readonly #setters = new Map<string, PlannedCommand>();
  /** The text of the commands that run, and of their manifests. */
  #history = '';
  #forwarder: PlannedCommand | undefined;

  /** @param unbound the placeholders that have no value */
  constructor(hosts: LabHosts, files: Files, unbound: readonly string[], upgrade?: Upgrade) {
    this.#upgrade = upgrade;
    this.#hosts = hosts;
    this.#files = files;
    this.#unbound = unbound;
  }

  /** Takes the commands in order. Sets `manual` and `uses`. */
  mark(command: PlannedCommand, guesses: Guesses): void {
    const { calls, filled } = command;
    makeManual(command, this.#findReason(command), guesses);
    const variables = calls.flatMap(({ assignments }) => assignments.map(([name]) => `$${name}`));
    const defined = DEFINITION.exec(filled)?.slice(1).filter(Boolean) ?? [];
    for (const name of [...variables, ...defined]) this.#setters.set(name, command);
    if (/\bkubectl\b.* (?:port-forward|proxy)\b/.test(filled)) this.#forwarder = command;
    if (!command.manual) this.#history += `${filled}\n${this.#files.applied.get(command) ?? ''}\n`;
  }

  #findReason(command: PlannedCommand): string | undefined {
    const { calls, filled, shell, uses } = command;
    if (shell && entersContainer(shell)) {
      // The etcd image has no shell, but each control plane node has etcdctl.
      if (shell.manual && /\betcd[cu]tl/i.test(filled)) delete command.shell;
      else return shell.manual && `It belongs in the shell that ${quote(shell)} opens.`;
    }
    if (DEFINITION.test(filled)) return undefined;
    uses.push(...this.#findSetters(filled));
    const missing = calls.filter((one) => !this.#setters.has(one.program)).map(findMissingProgram);
    const reasons = calls.map((call) => this.#checkCall(call, command));
    const script = withoutComments(filled).replaceAll(/\$\{(\w+)\}/g, '$$$1');
    const unbound = this.#unbound.filter((text) => script.includes(text));
    // A manual step is shown as written, so the reader also fills in those that have a value.
    const blanks = new Set([...findPlaceholders(withoutComments(command.text)), ...unbound]);
    const isEndless = /^while (?:true|:)/.test(filled) && !/\bbreak\b|&$/.test(filled);
    return [
      isPromQl(script) ? 'It’s a PromQL query, and the lab doesn’t have Prometheus.' : undefined,
      ...missing,
      calls.some(isAbbreviated) ? 'Part of the command is left out.' : undefined,
      calls.some(findUpgradeStep) ? this.#upgrade?.obstacle : undefined,
      unbound[0] && `You have to fill in ${listInCode([...blanks])}.`,
      dependsOn(uses),
      ...reasons,
      isEndless ? 'It loops until you press Ctrl-C.' : undefined,
      entersContainer(command) && !command.isClosed
        ? 'It opens a shell in a container, and waits for you to leave it.'
        : undefined,
    ].find(Boolean);
  }

  /** A function or an alias reads its variables when it's called, so its caller uses them too. */
  #findSetters(text: string): Set<PlannedCommand> {
    const found = new Set(listReads(text).flatMap((name) => this.#setters.get(name) ?? []));
    // This also visits the definitions that it adds.
    for (const { filled } of found) {
      if (!DEFINITION.test(filled)) continue;
      const body = filled.replace(/^\s*alias [\w-]+=(['"]?)([^]*)\1/, '$2');
      for (const name of listReads(body)) {
        if (this.#setters.has(name)) found.add(this.#setters.get(name)!);
      }
    }
    return found;
  }

  #checkCall(call: Call, command: PlannedCommand): string | undefined {
    const file = this.#files.follow(call, command);
    const obstacle = findObstacle(call);
    if (obstacle !== undefined || call.isOptional) return obstacle;
    if (file !== undefined) return `The lab has no file or folder \`${file}\`.`;
    const isInit =
      call.program === 'kubeadm' && /^init(?! phase|.*--dry-run)/.test(call.args.join(' '));
    if (isInit && !command.fixedHost && !this.#history.includes('kubeadm reset'))
      return 'The lab’s cluster is already initialized.';
    const hasEtcdUnit = this.#hosts.machines.some(({ role }) => role === 'etcd');
    const unit = findUnits(call).find((name) => {
      if (name === 'etcd') return !hasEtcdUnit;
      if (name === 'keepalived') return this.#hosts.at('lb').length === 1;
      return !UNITS.has(name) && !/[$*]/.test(name) && !this.#history.includes(`${name}.service`);
    });
    if (unit !== undefined) return `The lab’s hosts have no \`${unit}\` unit.`;
    const kubectl = parseKubectl(call);
    const reasons = findAddresses(call).map((address) => this.#checkAddress(address, command));
    return reasons.find(Boolean) ?? (kubectl && this.#checkKubectl(kubectl, command));
  }

  #checkAddress({ host, port }: Address, command: PlannedCommand): string | undefined {
    if (this.#hosts.find(host) || /\$|^pkgs\.k8s\.io$|^10\.96\.0\.10?$/.test(host))
      return undefined;
    if (isLoopback(host)) {
      if (PORTS.has(port) || !/^\d+$/.test(port)) return undefined;
      if (this.#forwarder) command.uses.push(this.#forwarder);
      const isServed = this.#forwarder || this.#history.includes(port) || port === '10249';
      return isServed
        ? undefined
        : `It needs a server on local port ${port}, which nothing starts.`;
    }
    if (INTERNET.test(host)) return `The lab has no Internet access, so it can’t reach ${host}.`;
    if (IP_ADDRESS.test(host)) return `${host} isn’t the IP address of any of the lab’s hosts.`;
    if (/\.svc\b|\.default$/.test(host)) return `The name ${host} resolves only inside a pod.`;
    return `The lab has no host named ${host}.`;
  }

  #checkKubectl({ inner, targets, verb }: Kubectl, command: PlannedCommand): string | undefined {
    const manifest = `${command.filled}\n${this.#files.applied.get(command) ?? ''}`;
    const written = [...manifest.matchAll(/^kind: (?!List)(\w+)/gm)].map(([, kind]) => kind!);
    const kinds = [...targets.map(({ kind }) => kind), ...written];
    const custom = kinds.find((kind) => !findKind(kind) && !/^context$|^sample|\$/.test(kind));
    const isTypo = custom && findNearMiss(custom, COMMON_TYPES);
    if (custom && !isTypo && !(this.#history + manifest).includes('CustomResourceDefinition')) {
      return `The lab’s cluster has no resource type \`${custom}\`.`;
    }
    const lackingInPod = inner.map(findLackingSubcommand).find(Boolean);
    if (lackingInPod) return `The lab doesn’t have \`${lackingInPod}\`.`;
    const outside = inner.flatMap(findAddresses).find(({ host }) => INTERNET.test(host));
    if (outside) return this.#checkAddress(outside, command);
    const name = targets[0]?.name.replace(/-\d+$/, '') ?? '';
    const makers = this.#history.match(/\b(?:run|create) .*|name: .*/g) ?? [];
    const isOwn = /^(?:etcd|kube|web$)/.test(name) || makers.some((one) => one.includes(name));
    if (verb !== 'exec' || isOwn) return undefined;
    const absent = inner.find(({ program }) =>
      name.includes('$') &&
      (makers.length > 0 || /kube-system|etcd|=web/.test(this.#history + command.filled))
        ? !isInstalled(program)
        : program && ![...STAND_IN_PROGRAMS, ...SHELL_WORDS].includes(program),
    );
    const file = inner
      .flatMap(findInputs)
      .find((path) => !/^\/(?:$|tmp|etc\/?(?:$|resolv|host)|var\/run\/secrets)/.test(path));
    const lacking = absent?.program ?? file;
    return lacking && `The pod that stands in for yours doesn’t have \`${lacking}\`.`;
  }
}

/** The programs that a command calls, and the variables that it reads, each with its `$`. */
function listReads(text: string): string[] {
  const calls = findCalls(text);
  // `A=$A:b` still needs the earlier value.
  const own = calls.flatMap(({ assignments }) =>
    assignments.flatMap(([name, value]) => (findReadVariables(value).includes(name) ? [] : name)),
  );
  const variables = findReadVariables(text).filter((name) => !own.includes(name));
  return [...variables.map((name) => `$${name}`), ...calls.map(({ program }) => program)];
}

function listInCode(texts: readonly string[]): string {
  const all = texts.map((one) => `\`${one}\``);
  return [all.slice(0, -1).join(', '), all.at(-1)].filter(Boolean).join(' and ');
}

/** Returns false if there is no reason, or if the author wants it to run anyway. */
export function makeManual(
  command: PlannedCommand,
  reason: string | undefined,
  guesses: Guesses,
): boolean {
  const { isMarked, line, text } = command;
  if (reason === undefined || isMarked) return false;
  const guess = { id: `manual:${line}`, line, subject: shorten(text), reason };
  const isManual = guesses.confirm({ ...guess, kind: 'manual' }, 'Manual step', 'Run it');
  if (isManual) command.manual = reason;
  return isManual;
}

/** Tells a reader who does a manual step which terminal to use. */
export function nameHosts(
  commands: readonly PlannedCommand[],
  exists: (host: string) => boolean,
): void {
  for (const command of commands) {
    const { host = 'workstation', manual, shell } = command;
    if (!manual || host === 'workstation' || manual.includes(host) || !exists(host)) continue;
    if (IMPOSSIBLE.test(manual) || (shell && entersContainer(shell))) continue;
    command.manual = `${manual} This step is for ${host}.`;
  }
}

export function dependsOn(others: readonly (PlannedCommand | undefined)[]): string | undefined {
  const needed = others.find((one) => one?.manual);
  return needed && `It depends on the manual step ${quote(needed)}.`;
}

export function quote({ text }: PlannedCommand): string {
  return `\`${shorten(withoutComments(text)).replaceAll('`', '')}\``;
}
