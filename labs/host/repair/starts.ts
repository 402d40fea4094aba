import type { ControllerManagerView } from '../../cluster/controllers/kube-controller-manager.ts';
import { DAY } from '../../cluster/kernel/index.ts';
import type { Machine } from '../../cluster/machine/index.ts';
import type { Start } from '../../lessons/kit/starts/starts.ts';
import { manifestPath, disabledManifestPath } from '../../topology/static-pods.ts';
import { viewMember } from './members.ts';
import { isFault, type Action } from '../../topology/action.ts';
import { command, findProcess, signalLine, type RepairContext } from './repair-context.ts';

/** Starting conditions that can be set up only while the cluster is working. */
const NEEDS_CLUSTER: ReadonlySet<Start['kind']> = new Set(['leads', 'key', 'file', 'seen']);

/** The index of the first unmet condition that needs a working cluster, or -1. */
export function findFirstUnmet(context: RepairContext): number {
  return context.starts.findIndex(
    (start) => NEEDS_CLUSTER.has(start.kind) && !isSatisfied(context, start),
  );
}

/** Yields the actions that take a healthy cluster to the step's starting state. */
export function* findStartActions(context: RepairContext): Generator<Action> {
  for (const start of context.starts) {
    if (start.kind === 'left-alone' || start.kind === 'outage') continue;
    if (!isSatisfied(context, start)) yield actionToReach(context, start);
  }
}

function isSatisfied(context: RepairContext, start: Start): boolean {
  const { cluster, view } = context;
  const machine = 'machine' in start ? cluster.machine(start.machine) : undefined;
  switch (start.kind) {
    case 'off':
      return !machine!.isOn;
    case 'stopped': {
      const state = machine!.systemd.find(`${start.unit}.service`)?.state;
      return state === 'inactive' || state === 'failed';
    }
    case 'shelved':
      return !machine!.files.isFile(manifestPath(start.pod));
    case 'frozen':
      return findProcess(machine!, start.program)?.state === 'stopped';
    case 'cut':
      return view.scene.links.some(
        ({ from, to, state }) => from === start.from && to === start.to && state === 'cut',
      );
    case 'jumped':
      return daysJumped(context) >= start.days;
    case 'leads':
      return isLeading(machine!, start.program);
    case 'key':
      return [...cluster.machines.values()].some((one) => viewMember(one)?.has(start.key) === true);
    case 'file':
      return machine!.files.read(start.path)?.includes(start.text) === true;
    case 'seen':
      return start.isSo(view);
    case 'left-alone':
    case 'outage':
      return true;
  }
}

function actionToReach(
  context: RepairContext,
  start: Exclude<Start, { kind: 'left-alone' | 'outage' }>,
): Action {
  const { cluster } = context;
  const on = (name: string, line: string): Action => command(context, cluster.machine(name), line);
  switch (start.kind) {
    case 'off':
      return { kind: 'power-off', machine: start.machine };
    case 'cut':
      return { kind: 'cut', from: start.from, to: start.to };
    case 'jumped': {
      const days = start.days - daysJumped(context);
      return { kind: 'jump-calendar', days };
    }
    case 'stopped':
      return on(start.machine, `systemctl stop ${start.unit}`);
    case 'shelved':
      return on(start.machine, `mv ${manifestPath(start.pod)} ${disabledManifestPath(start.pod)}`);
    case 'frozen':
      return on(start.machine, signalLine('STOP', start.program));
    case 'leads':
      return leadLine(context, start);
    case 'key':
    case 'file':
    case 'seen':
      return start.line;
  }
}

function daysJumped({ cluster }: RepairContext): number {
  return cluster.kernel.calendar.skippedUs / DAY;
}

/**
 * Shortens the calendar jumps in a solution. If the reader has already jumped further than the
 * step's starting state requires, the extra days are subtracted.
 */
export function withRemainingJumps(context: RepairContext, solution: readonly Action[]): Action[] {
  const starts = context.starts.map((start) => (start.kind === 'jumped' ? start.days : 0));
  let surplus = Math.max(0, daysJumped(context) - Math.max(0, ...starts));
  return solution.flatMap<Action>((line) => {
    if (!isFault(line) || line.kind !== 'jump-calendar') return [line];
    const days = line.days - surplus;
    surplus = Math.max(0, -days);
    return days > 0 ? [{ ...line, days }] : [];
  });
}

function isLeading(machine: Machine, program: string): boolean {
  if (program === 'etcd') return viewMember(machine)?.role === 'leader';
  const view = findProcess(machine, program)?.view?.() as ControllerManagerView | undefined;
  return view?.isLeader === true;
}

/**
 * Returns the command that makes a host the leader. etcd can transfer leadership directly. To move
 * a Lease, the other candidates have to be frozen until it expires.
 */
function leadLine(
  { cluster }: RepairContext,
  { machine, program }: Extract<Start, { kind: 'leads' }>,
): string {
  const all = [...cluster.machines.values()];
  if (program === 'etcd') {
    const leader = all.find((one) => isLeading(one, program));
    const id = viewMember(cluster.machine(machine))?.memberId;
    return `ssh ${leader?.name} etcdctl --endpoints=127.0.0.1:2379 move-leader ${id}`;
  }
  const others = all.filter((one) => one.name !== machine && findProcess(one, program));
  const names = others.map(({ name }) => name).join(' ');
  const signal = (name: 'STOP' | 'CONT'): string =>
    `for m in ${names}; do ssh $m ${signalLine(name, program)}; done`;
  return `${signal('STOP')}; sleep 20; ${signal('CONT')}`;
}
