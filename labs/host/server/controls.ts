import { findLoadedModule, type HostTask } from '../../cluster/kernel/index.ts';
import { findFault } from '../../lessons/kit/definition/check-lesson.ts';
import { observeApiEndpoints } from '../../observers/api-endpoints.ts';
import type { Fault } from '../../topology/fault.ts';
import { Gateway } from '../../topology/gateway.ts';
import { machinesOf } from '../../topology/spec.ts';
import { injectFault } from '../inject-fault.ts';
import { finishCluster } from '../player/hidden.ts';
import { Player } from '../player/index.ts';
import type { ApiEndpoint } from '../protocol/protocol.ts';
import { Baseline } from '../repair/baseline.ts';
import type { Session } from '../session.ts';
import type { Solver } from '../steps/solver.ts';

/**
 * The ways to act on a lab other than its terminals: faults, external clients, the player and the
 * solver. None of them is needed during boot, so this class loads with the toolbox and doesn't
 * delay the first prompt.
 */
export class Controls {
  readonly gateway: Gateway;
  readonly baseline: Baseline;
  readonly player: Player;
  readonly #session: Session;
  #solver: Solver | undefined;

  /** Throws if the lesson is invalid. */
  constructor(session: Session) {
    const { cluster, lesson } = session;
    const fault = findFault(lesson);
    if (fault !== '') throw new Error(`The lab ${lesson.words.id} is invalid. ${fault}`);
    const [workstation] = machinesOf(cluster.topology, 'workstation');
    this.gateway = new Gateway(() => workstation && cluster.machine(workstation.name));
    this.baseline = new Baseline(cluster);
    this.player = new Player(session);
    this.#session = session;
  }

  finishCluster(between?: () => void): HostTask {
    return finishCluster(this.#session.cluster, between);
  }

  /** Undefined until its module has loaded: see `loadSolver`. */
  get solver(): Solver | undefined {
    const module = findLoadedModule('solver');
    return (this.#solver ??= module && new module.Solver(this.#session));
  }

  apply(fault: Fault): void {
    injectFault(this.#session.cluster, fault);
  }

  /** The address and state of each API endpoint, for external clients. */
  observeEndpoints(): ApiEndpoint[] {
    return observeApiEndpoints(this.#session.cluster);
  }
}
