/* Derives wrong and equivalent answers from a task's declaration. */
import { solvingLineOf } from '../../../labs/lessons/kit/checklists/steps.ts';
import type { LabView } from '../../../labs/lessons/kit/definition/lesson.ts';
import type { Target } from '../../../labs/lessons/kit/tasks/check.ts';
import { checksOf, type Task } from '../../../labs/lessons/kit/tasks/declare.ts';
import * as objects from '../../../labs/lessons/kit/tasks/kinds/object-target.ts';
import type { Action } from '../../../labs/topology/action.ts';

export interface Variants {
  /** None of these may tick, and each has to be explained. They change nothing. */
  readonly wrong: readonly string[];
  /** Each of these has to tick. They change nothing either. */
  readonly equivalent: readonly string[];
  /** The same change to another target, and what undoes it. */
  readonly wrongChange?: readonly [change: Action, undo: Action];
  /** Another way to make the change, which replaces the printed solution. */
  readonly otherWay?: readonly Action[];
}

const NONE: Variants = { wrong: [], equivalent: [] };

export function variantsOf(task: Task, view: LabView): Variants {
  const checks = checksOf(task);
  const target = checks.length === 1 ? checks[0]!.target : undefined;
  const line = solvingLineOf(task) ?? '';
  switch (target?.kind) {
    case 'look':
      return lookVariants(target, view);
    case 'output':
      return {
        ...NONE,
        wrong: [`{ ${line}; } >/dev/null 2>&1`, ...onOtherHost(line, target, view)],
      };
    case 'request':
      return { wrong: onOtherHost(line, target, view), equivalent: withOtherClient(line) };
    case 'power':
    case 'component':
      return hostVariants(task, target, view);
    case 'replicas': {
      const patch = `'{"spec":{"replicas":${target.replicas}}}'`;
      return { ...NONE, otherWay: [`kubectl patch ${argumentsOf(target.object)} -p ${patch}`] };
    }
    default:
      return NONE;
  }
}

function argumentsOf(object: string, name?: string): string {
  const target = objects.parseTarget(object);
  const named = name ?? (target.isOne ? target.name : '');
  return `${target.resource} ${named} -n ${target.namespace ?? 'default'}`;
}

function lookVariants({ formats, object }: Target & { kind: 'look' }, view: LabView): Variants {
  const target = objects.parseTarget(object);
  const other = objects
    .findObjects(view, { ...target, name: '', isOne: false })
    .map(({ metadata }) => metadata.name!)
    .find((name) => !objects.isNamed(target, name));
  const own = argumentsOf(object);
  return {
    wrong: [
      `kubectl get ${own} -o yaml >/dev/null`,
      ...(other ? [`kubectl describe ${argumentsOf(object, other)}`] : []),
      ...(target.namespace ? [`kubectl get ${target.resource} -n kube-public`] : []),
    ],
    equivalent: formats.map((format) =>
      format === 'describe' ? `kubectl describe ${own}` : `kubectl get ${own} -o ${format}`,
    ),
  };
}

/** A host of the same role that's on, and that the task doesn't name. */
function findSibling(hosts: readonly string[], { scene }: LabView): string | undefined {
  const role = scene.machines.find(({ name }) => name === hosts[0])?.role;
  return scene.machines.find(
    (host) => host.role === role && host.isOn && !host.isEmpty && !hosts.includes(host.name),
  )?.name;
}

function onOtherHost(line: string, { hosts }: { hosts: readonly string[] }, view: LabView) {
  const other = findSibling(hosts, view);
  const prefix = `ssh ${hosts[0]} `;
  return other && line.startsWith(prefix) ? [line.replace(prefix, `ssh ${other} `)] : [];
}

function withOtherClient(line: string): string[] {
  const curl = /\bcurl(?: -[sSI]+)?(?: -m \d+)? (?!-)/;
  const isPlain = curl.test(line) && !/https:|[|;]/.test(line);
  return isPlain ? [line.replace(curl, 'wget -q -t 1 -T 3 -O - ')] : [];
}

function hostVariants(
  task: Task,
  target: Target & { kind: 'power' | 'component' },
  view: LabView,
): Variants {
  const { hosts, state } = target;
  const machine = findSibling(hosts, view);
  const hasButton = task.solution?.some((line) => typeof line !== 'string') === true;
  if (target.kind === 'power') {
    if (state !== 'off' || hosts.length === 0) return NONE;
    const otherWay = [...hosts.map((host) => `ssh ${host} poweroff`), 'sleep 30'];
    // Losing a second control-plane node would change what the later tasks find.
    const isHarmless = machine?.startsWith('worker-');
    const wrongChange =
      machine &&
      isHarmless &&
      ([
        { kind: 'power-off', machine },
        { kind: 'power-on', machine },
      ] as const);
    return { ...NONE, otherWay, ...(wrongChange && { wrongChange }) };
  }
  const { name: unit } = target;
  if (state === 'running') return NONE;
  const fault = (host: string, isUndo = false): Action =>
    state === 'frozen'
      ? { kind: 'kill', machine: host, unit, signal: isUndo ? 'SIGCONT' : 'SIGSTOP' }
      : { kind: isUndo ? 'start' : 'stop', machine: host, unit };
  const canStop = machine && (state === 'frozen' ? unit === 'kube-proxy' : unit === 'kubelet');
  return {
    ...NONE,
    ...(!hasButton &&
      hosts.length > 0 && { otherWay: [...hosts.map((host) => fault(host)), 'sleep 10'] }),
    ...(canStop && { wrongChange: [fault(machine), fault(machine, true)] as const }),
  };
}
