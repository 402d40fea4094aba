import type { Fault } from '../../../../labs/host/protocol/protocol.ts';

/** A way to break or restore something. */
export interface Action {
  readonly label: string;
  /**
   * The command to type on the workstation. If `fault` is set, the command is shown but isn't run.
   */
  readonly command: string;
  readonly fault?: Fault;
  readonly note?: string;
  /** Shown at the top of the inspector if there's room. */
  readonly isMain?: boolean;
  /** True if the action undoes a fault. Such actions are always shown at the top. */
  readonly isRestore?: boolean;
}

const MAIN_ACTIONS_MAX = 4;

/** Gives each action one place: the row at the top, which has repairs first, or the list. */
export function splitActions(actions: readonly Action[]): Record<'main' | 'others', Action[]> {
  const main = [
    ...actions.filter(({ isRestore }) => isRestore),
    ...actions.filter(({ isMain, isRestore }) => isMain && !isRestore),
  ].slice(0, MAIN_ACTIONS_MAX);
  return { main, others: actions.filter((action) => !main.includes(action)) };
}

export function isPowerAction({ fault }: Action): boolean {
  return ['power-on', 'power-off', 'reboot'].includes(fault?.kind ?? '');
}

export const WORKSTATION = 'workstation';

/** Wraps a command so that it runs on `host` when typed on the workstation. */
export function onHost(host: string, command: string): string {
  if (host === WORKSTATION) return command;
  return /[$;|~*]/.test(command) ? `ssh ${host} '${command}'` : `ssh ${host} ${command}`;
}

export function kubectl(args: string, namespace = 'default'): string {
  return namespace === 'default' ? `kubectl ${args}` : `kubectl ${args} -n ${namespace}`;
}
