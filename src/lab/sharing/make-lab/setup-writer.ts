/* Turns a reader's commands, faults and files into the `setup` of a Markdown lab. */
import { commandForFault } from '../../../../labs/host/protocol/fault-command.ts';
import { parseWait } from '../../../../labs/topology/action.ts';
import type { WriteFileInput } from '../../../../labs/host/protocol/files.ts';
import type { Fault } from '../../../../labs/host/protocol/protocol.ts';
import { RULE_NAMES } from '../../../../labs/rules/index.ts';
import type { EnteredCommand } from './entered-commands.ts';
import { findShellState, isReadOnly, needsTerminal, quote } from './shell-text.ts';

/** Time beyond this, in seconds, was probably spent reading. It's enough for pods to start. */
const SETTLE_S = 30;
/** After a failure, pods are evicted about six minutes later. */
const FAILURE_SETTLE_S = 420;
const LOGIN = /^ssh(?: +-\w+)* +(?:\w+@)?([\w.-]+)$/;
const POWER = /^(?:ssh +(?:\w+@)?([\w.-]+) +)?(?:sudo )?(?:systemctl )?(reboot|poweroff)$/;
/** The paths that a block's title can name: see labs/markdown/code-blocks.ts. */
const TITLE_PATH = /^\/root\/[\w./-]+$/;
const RULE_FILE = new RegExp(`\\brules/(?:${RULE_NAMES.join('|')})\\.ts\\b`);
const ONLY_PLAYGROUND = 'only a playground has rule files';

export class SetupWriter {
  /** The lines below `setup:`, without their indentation. */
  readonly lines: string[] = [];
  /** The files that are written before the setup, by path. */
  readonly files = new Map<string, string>();
  readOnlyCount = 0;
  readonly #hosts: readonly string[];
  readonly #commands: string[] = [];
  /** The `cd` commands, variables and aliases of each open shell. */
  readonly #shells = new Map<string, string[]>();
  /** How many commands there were when each of `files` was first saved. */
  readonly #savedAfter = new Map<string, number>();
  #lastUs = 0;
  /** How much longer the cluster may still be reacting to what was done. */
  #settlingS = 0;

  constructor(hosts: readonly string[]) {
    this.#hosts = hosts;
  }

  addFault(fault: Fault, atUs: number): void {
    this.#add(commandForFault(fault), atUs, FAILURE_SETTLE_S);
  }

  addFile({ machine, path, text }: WriteFileInput, atUs: number): void {
    if (RULE_FILE.test(path)) return this.#leaveOut(ONLY_PLAYGROUND, path);
    if (machine === 'workstation' && this.#canWriteFirst(path)) {
      this.files.set(path, text);
      this.#savedAfter.set(path, this.#commands.length);
      return;
    }
    let end = 'EOF';
    while (text.includes(end)) end += '_';
    const folder = quote(path.replace(/\/[^/]*$/, '') || '/');
    const write = onHost(machine, `mkdir -p ${folder} && cat > ${quote(path)}`);
    const command = `${write} <<'${end}'\n${text.replace(/\n$/, '')}\n${end}`;
    this.#add(command, atUs, machine === 'workstation' ? SETTLE_S : FAILURE_SETTLE_S);
  }

  addCommand(command: EnteredCommand, atUs: number): void {
    const { code, isCutOff, machine, terminal } = command;
    const shell = `${terminal} ${machine}`;
    const state = this.#shells.get(shell) ?? [];
    const line = expandAlias(command.line, state);
    const [, login] = LOGIN.exec(line) ?? [];
    const [, target = machine, power] = POWER.exec(line) ?? [];
    if (login !== undefined) return void this.#shells.delete(`${terminal} ${login}`);
    if (!this.#hosts.includes(machine)) return this.#leaveOut('it ran in a container', line);
    if (power !== undefined) {
      return this.addFault(
        { kind: power === 'reboot' ? power : 'power-off', machine: target },
        atUs,
      );
    }
    if (needsTerminal(line)) return this.#leaveOut('it needs a terminal', line);
    if (RULE_FILE.test(line)) return this.#leaveOut(ONLY_PLAYGROUND, line);
    if (isCutOff) return this.#leaveOut('it’s too long to recover', line);
    const changes = code === 0 ? findShellState(line) : [];
    this.#shells.set(shell, [...state, ...changes]);
    if (isReadOnly(line)) {
      if (changes.length === 0) this.readOnlyCount++;
      this.#settlingS = Math.max(this.#settlingS, parseWait(line) ?? 0);
      return;
    }
    if (code !== 0) return this.#leaveOut('it failed', line);
    if (/[^&]&$/.test(line)) return this.#leaveOut('it ran in the background', line);
    const whole = onHost(machine, [...selectState(state, line), line].join('; '));
    this.#add(whole, atUs, whole.startsWith('ssh ') ? FAILURE_SETTLE_S : SETTLE_S);
  }

  /** Adds the wait between the last change and `atUs`, as far as it can matter. */
  waitUntil(atUs: number): void {
    const seconds = Math.min(Math.ceil((atUs - this.#lastUs) / 1e6), this.#settlingS);
    this.#lastUs = atUs;
    if (seconds <= 0) return;
    this.#settlingS -= seconds;
    this.lines.push(`- sleep ${seconds}`);
  }

  #add(command: string, atUs: number, settleS: number): void {
    this.waitUntil(atUs);
    this.#settlingS = Math.max(this.#settlingS, settleS);
    this.#commands.push(command);
    const isPlain = /^[a-zA-Z]/.test(command) && !/:(?:\s|$)|\s#|\n/.test(command);
    if (isPlain) this.lines.push(`- ${command}`);
    else this.lines.push('- |-', ...command.split('\n').map((line) => `  ${line}`));
  }

  #leaveOut(reason: string, command: string): void {
    const [first, ...others] = command.split('\n');
    this.lines.push(`# Left out because ${reason}: ${first}${others.length > 0 ? ' …' : ''}`);
  }

  /** Not if an earlier command may have created the file, or used an earlier version of it. */
  #canWriteFirst(path: string): boolean {
    const names = path.split('/').slice(2);
    const isUsed = this.#commands.some((command) => names.some((name) => command.includes(name)));
    const savedAfter = this.#savedAfter.get(path) ?? this.#commands.length;
    return TITLE_PATH.test(path) && !isUsed && savedAfter === this.#commands.length;
  }
}

function onHost(host: string, command: string): string {
  if (host === 'workstation') return command;
  if (/^[\w@%+=:,./ -]+$/.test(command)) return `ssh ${host} ${command}`;
  // A here-document's delimiter must be alone on its line.
  return `ssh ${host} ${quote(command.includes('\n') ? `${command}\n` : command)}`;
}

/** Each setup command has its own shell, so it repeats the earlier state that it may depend on. */
function selectState(state: readonly string[], line: string): string[] {
  const needed: string[] = [];
  for (const change of state.toReversed()) {
    const [, variable] = /^(\w+)=/.exec(change) ?? [];
    const isUsed = [line, ...needed].some((text) => new RegExp(`\\b${variable}\\b`).test(text));
    const isOverridden = /^cd\b/.test(change) && /^cd(?: +[/~]|$)/.test(needed[0] ?? '');
    if (change.startsWith('alias') || isOverridden || (variable && !isUsed)) continue;
    needed.unshift(change);
  }
  return /^cd(?: ~)?$/.test(needed[0] ?? '') ? needed.slice(1) : needed;
}

/** Only an interactive shell expands aliases. */
function expandAlias(line: string, state: readonly string[]): string {
  const [name] = line.split(' ');
  const alias = state.findLast((change) => change.startsWith(`alias ${name}=`));
  if (alias === undefined) return line;
  return alias.replace(/^[^=]*=(['"]?)(.*)\1$/, '$2') + line.slice(name!.length);
}
