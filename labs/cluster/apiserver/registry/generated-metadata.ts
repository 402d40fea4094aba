import type { Kind, KubeObject, Pod } from '../../api/index.ts';
import type { RandomClaim, Process } from '../../kernel/index.ts';
import { makeName, makeUuid } from '../housekeeping/identity.ts';

/** Generates the name and UID for one create request. See kernel/keyed-random.ts. */
export class GeneratedMetadata {
  readonly #process: Process;
  readonly #kind: Kind;
  readonly #draft: KubeObject;
  #name: RandomClaim | undefined;
  #uid: RandomClaim | undefined;

  constructor(process: Process, kind: Kind, draft: KubeObject) {
    this.#process = process;
    this.#kind = kind;
    this.#draft = draft;
  }

  name(prefix: string): string {
    const key = `${prefix}/${targetNode(this.#draft)}`;
    this.#name = this.#claim('name', key);
    const name = makeName(this.#name.random, prefix);
    const { decisions, keyed } = this.#process.kernel;
    if (!keyed.isSequential) return name;
    const suffix = decisions.decide(this.#keyOf('name', key), name.slice(-5), isSuffix);
    return name.slice(0, -5) + suffix;
  }

  uid(): string {
    // Events skip keyed randomness: there are many, and their timestamped names make useless keys.
    if (this.#kind.kind === 'Event') return makeUuid(this.#process.random);
    this.#uid = this.#claim('uid', this.#draft.metadata.name ?? '');
    return makeUuid(this.#uid.random);
  }

  /** Frees the name and UID for reuse, after a dry run or a request that failed with `status`. */
  release(status = 200): void {
    // After a timeout, the object may have been stored anyway.
    if (status >= 500) return;
    this.#uid?.release();
    // After a 409, keep the name reserved so that the retry generates a different one.
    if (status !== 409) this.#name?.release();
  }

  #claim(what: string, name: string): RandomClaim {
    const { kernel, random } = this.#process;
    return kernel.keyed.claim(this.#keyOf(what, name), random);
  }

  #keyOf(what: string, name: string): string {
    return `${what}/${this.#kind.plural}/${this.#draft.metadata.namespace ?? ''}/${name}`;
  }
}

/** Returns the random number source used to allocate a Service's cluster IP and node ports. */
export function addressPicker(process: Process, { metadata }: KubeObject): Picker {
  const { decisions, keyed } = process.kernel;
  const random = keyed.of(`addresses/${metadata.uid}`, process.random);
  return (below) => {
    const own = random.int(0, below);
    if (!keyed.isSequential) return own;
    const isUsable = (saved: string): boolean => /^\d+$/.test(saved) && Number(saved) < below;
    const key = `address/${metadata.namespace}/${metadata.name}`;
    return Number(decisions.decide(key, String(own), isUsable));
  };
}

type Picker = (below: number) => number;

function isSuffix(text: string): boolean {
  return /^[a-z0-9]{5}$/.test(text);
}

/**
 * Returns the node that a DaemonSet pod targets, or ''. A DaemonSet creates its pods concurrently,
 * so their names are derived from the node instead of the order in which the requests arrive.
 */
function targetNode({ spec }: KubeObject): string {
  const affinity = (spec as Pod['spec'] | undefined)?.affinity?.nodeAffinity;
  const terms = affinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;
  return terms?.[0]?.matchFields?.[0]?.values?.[0] ?? '';
}
