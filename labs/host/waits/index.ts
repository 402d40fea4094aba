/*
 * Finds the command that a reader is waiting for, so that the pacer can fast-forward it.
 *
 * It looks at each terminal's foreground job and follows ssh to the remote host. Background jobs,
 * and anything inside `watch` or a `while` loop, run in real time. It only observes: speed is not
 * an input, so a record replays identically with or without fast-forwarding.
 */
import { MINUTE, SECOND, type Process } from '../../cluster/kernel/index.ts';
import type { LoopView } from '../../shell/bash/compound.ts';
import type { SshView } from '../../shell/ssh/ssh.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { Pause } from '../player/index.ts';
import { classifyCommand, programOf, TIMEOUT_RULE, type WaitRule } from './commands.ts';

/** Just over a Deployment's default progress deadline. A longer wait probably never ends. */
const OPEN_ENDED_MAX_US = 11 * MINUTE;
/** How long a long sleep takes in real time: enough to watch the diagram change. */
const SLEEP_REAL_US = 2.5 * SECOND;
const SPEED_MIN = 8;

export interface Wait extends WaitRule {
  readonly process: Pick<Process, 'nowUs' | 'startedAtUs'> & Partial<Pick<Process, 'state'>>;
  /** Set if the process has timeouts of its own, so that a long wait doesn't mean it's stuck. */
  readonly isSureToEnd?: true;
}

export function findWait(cluster: Cluster): Wait | undefined {
  for (const [name, { tty }] of cluster.consoles) {
    if (tty.prompt !== undefined) continue;
    const processes = [...cluster.machine(name).processes.values()];
    const job = processes.filter(({ group }) => group === tty.terminal.foregroundGroup);
    const wait = findInJob(cluster, job);
    if (wait !== undefined) return wait;
  }
  return undefined;
}

/** Treats an incident's check as a wait. `findWait` misses it, because it runs in no terminal. */
export function waitForCheck(check: Process | undefined): Wait | undefined {
  return check && { ...TIMEOUT_RULE, graceUs: 0, process: check, isSureToEnd: true };
}

/** Treats the player's pause as the `sleep` that it stands for. */
export function waitForPause(pause: Pause | undefined, nowUs: number): Wait | undefined {
  if (pause === undefined) return undefined;
  const { fromUs, untilUs } = pause;
  const process = { nowUs, startedAtUs: fromUs };
  return { graceUs: 0, isExact: true, limitUs: untilUs - fromUs, process };
}

/** In virtual seconds per real second. A wait of unknown length speeds up as it goes on. */
export function speedOf({ isExact, limitUs = 0, process }: Wait): number {
  const elapsedSeconds = (process.nowUs - process.startedAtUs) / SECOND;
  return Math.max(SPEED_MIN, isExact ? limitUs / SLEEP_REAL_US : 3 * elapsedSeconds);
}

export function deadlineOf({ isSureToEnd, limitUs = OPEN_ENDED_MAX_US, process }: Wait): number {
  return isSureToEnd ? Infinity : process.startedAtUs + limitUs;
}

function findInJob(cluster: Cluster, job: readonly Process[]): Wait | undefined {
  for (const process of job) {
    if (process.state !== 'running' || isRepeated(cluster, process)) continue;
    const wait =
      programOf(process.argv) === 'ssh'
        ? findOverSsh(cluster, process)
        : activeWait(process, classifyCommand(process.argv));
    if (wait !== undefined) return wait;
  }
  return undefined;
}

function activeWait(process: Process, rule: WaitRule | undefined): Wait | undefined {
  if (rule === undefined || process.nowUs < process.startedAtUs + rule.graceUs) return undefined;
  const wait = { ...rule, process };
  return process.nowUs < deadlineOf(wait) ? wait : undefined;
}

function findOverSsh(cluster: Cluster, ssh: Process): Wait | undefined {
  const view = ssh.readView() as SshView | undefined;
  if (view === undefined) return activeWait(ssh, TIMEOUT_RULE);
  const remote = [...cluster.machines.values()]
    .flatMap(({ processes }) => [...processes.values()])
    .filter(
      ({ env, startedAtUs }) =>
        startedAtUs > ssh.startedAtUs && env['SSH_CLIENT']?.startsWith(`${view.client} `),
    );
  const terminal = remote[0]?.streams[0]?.terminal;
  const job = remote.filter(({ group }) => !terminal || group === terminal.foregroundGroup);
  return findInJob(cluster, job);
}

function isRepeated(cluster: Cluster, process: Process): boolean {
  const parent = cluster.machine(process.host.name).processes.get(process.parentPid);
  if (parent?.isTyped !== true) return false;
  const isLoop = (parent.readView() as LoopView | undefined)?.kind === 'while-loop';
  return isLoop || programOf(parent.argv) === 'watch' || isRepeated(cluster, parent);
}
