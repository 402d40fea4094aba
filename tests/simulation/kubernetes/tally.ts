import type { Node } from '../../../labs/cluster/api/index.ts';
import type { AcceptedWrite } from './write-observer.ts';

/** Counts notable events, so that tests can check that the faults had an effect. */
export class EventTally {
  /** How often the Lease changed hands. */
  reigns = 0;
  /** How often a node's Ready condition became Unknown. */
  unknownNodes = 0;
  /** How often an Unknown node became Ready again. */
  returns = 0;
  #holder: AcceptedWrite['process'];
  readonly #silent = new Set<string>();

  count({ process, what, object }: AcceptedWrite): void {
    const { name = '' } = object.metadata;
    if (name === 'kube-controller-manager' && what.includes(' leases kube-system/')) {
      if (process !== this.#holder) this.reigns++;
      this.#holder = process;
    }
    if (object.kind !== 'Node') return;
    const ready = (object as Node).status?.conditions?.find(({ type }) => type === 'Ready');
    if (ready?.status === 'Unknown' && !this.#silent.has(name)) {
      this.unknownNodes++;
      this.#silent.add(name);
    } else if (ready?.status === 'True' && this.#silent.delete(name)) this.returns++;
  }
}
