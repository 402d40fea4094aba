import type { Session } from '../../labs/host/session.ts';
import { observeCluster, type StateReader } from '../../labs/observers/state/index.ts';
import type { ComponentState } from '../../labs/observers/state/state-shape.ts';
import { open, run } from '../topology/playground-lab.ts';

const COMMAND_SECONDS_MAX = 120;

/** Runs a command in the lab to its end and returns the lines of its standard output. */
export function shell(session: Session, line: string, host = 'workstation'): string[] {
  const machine = session.cluster.machine(host);
  const process = session.cluster.runLine(machine, `{ ${line}\n} > /etc/output`)!;
  for (let tenths = 0; process.state !== 'exited'; tenths++) {
    if (tenths > COMMAND_SECONDS_MAX * 10) throw new Error(`Timed out: ${line}`);
    run(session, 0.1);
  }
  return machine.files.read('/etc/output')!.split('\n').filter(Boolean);
}

export interface ObservedLab {
  readonly session: Session;
  readonly read: StateReader;
  readonly sh: (line: string, host?: string) => string[];
  readonly component: (host: string, name: string) => ComponentState;
  /** The connections with this status, each as `host/client > host/server`. */
  readonly connections: (status: string) => string[];
}

export async function openObservedCluster(topology: string): Promise<ObservedLab> {
  const session = await open(topology);
  const read = observeCluster(session.cluster);
  return {
    session,
    read,
    sh: (line, host) => shell(session, line, host),
    component: (host, name) =>
      read().components.find((one) => one.host === host && one.name === name)!,
    connections: (wanted) =>
      read()
        .connections.filter(({ status }) => status === wanted)
        .map(({ from, to }) => `${from.host}/${from.name} > ${to.host}/${to.name}`),
  };
}
