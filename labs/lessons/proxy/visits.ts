/** Finds the requests that the reader sent to the `shop` Service. */
import type { ProgramRun } from '../kit/definition/lesson.ts';
import { HTTP_CLIENT, matches, visitedWorkers } from '../kit/checks/programs.ts';

/** A request from a worker. Only nodes have the Service's iptables rules. */
export interface Visit {
  /** The client's exit code. */
  readonly code: number;
  /** Whether that worker's kube-proxy was frozen. */
  readonly isFrozen: boolean;
}

const POD_NETWORK = '10.244.';

export function visitOf(program: ProgramRun): Visit | undefined {
  const { code, machine, scene } = program;
  const worker = scene.machines.find(({ name, role }) => name === machine && role === 'worker');
  return worker && isToShop(program)
    ? { code, isFrozen: worker.isProxyFrozen === true }
    : undefined;
}

/** Excludes requests to a pod IP or to a worker's own website, which bypass the Service. */
function isToShop(program: ProgramRun): boolean {
  return (
    matches(program, HTTP_CLIENT) &&
    program.addresses.some((address) => !address.startsWith(POD_NETWORK)) &&
    visitedWorkers(program).length === 0
  );
}
