import { findFault } from '../../lessons/faults.ts';
import { seeEntrances } from '../../topology/entrances.ts';
import type { Fault } from '../../topology/fault.ts';
import { Gateway } from '../../topology/gateway.ts';
import { machinesOf } from '../../topology/spec.ts';
import { injectFault } from '../inject-fault.ts';
import type { Entrance } from '../protocol/protocol.ts';
import { Baseline } from '../repair/baseline.ts';
import type { Session } from '../session.ts';
import { Solver } from '../steps/solver.ts';

/**
 * What reaches into a lab beside its terminals: faults, clients outside, and who solves a step for
 * the reader. A lab takes none of it before it is complete, so this comes with the programs, and no
 * prompt waits for it.
 */
export class Controls {
  readonly gateway: Gateway;
  readonly solver: Solver;
  readonly baseline: Baseline;
  readonly #session: Session;

  /** Errors: throws for a lesson that does not fit together, which is a bug of who wrote it */
  constructor(session: Session) {
    const { cluster, lesson } = session;
    const fault = findFault(lesson);
    if (fault !== '') throw new Error(`The lab ${lesson.words.id} is invalid. ${fault}`);
    const [workstation] = machinesOf(cluster.topology, 'workstation');
    this.gateway = new Gateway(() => workstation && cluster.machine(workstation.name));
    this.solver = new Solver(session);
    this.baseline = new Baseline(cluster);
    this.#session = session;
  }

  apply(fault: Fault): void {
    injectFault(this.#session.cluster, fault);
  }

  /** How clients outside would find each API server. */
  seeEntrances(): Entrance[] {
    return seeEntrances(this.#session.cluster);
  }
}
