/** One version of a ConfigMap. */
export interface Version {
  /** The resourceVersion. */
  readonly revision: number;
  /** The IDs of all writes so far, in order. Each update appends its own to the list it read. */
  readonly writes: readonly string[];
}

/** A client request and its response. Times are virtual. */
export interface Operation {
  readonly client: string;
  /** The server contacted: `lb` or a control-plane node. */
  readonly via: string;
  /** 'peek' is a get with resourceVersion=0, which may be answered from a cache. */
  readonly kind: 'create' | 'update' | 'get' | 'peek';
  readonly name: string;
  readonly startUs: number;
  /** For a write, its ID, which is unique in the run. */
  readonly write: string | undefined;
  /** For an update, the version that it's based on. */
  readonly base: Version | undefined;
  /** 'unknown' means no response, or an error after which the write may still be applied. */
  outcome: 'done' | 'refused' | 'unknown';
  endUs: number;
  /** The version in the response, if the request succeeded. */
  seen: Version | undefined;
}

/** What the clients observed, and each ConfigMap's final version by name. */
export interface History {
  readonly operations: readonly Operation[];
  readonly final: ReadonlyMap<string, Version>;
}

export function formatOperation(operation: Operation): string {
  const { client, via, kind, name, write, base, outcome, seen, startUs, endUs } = operation;
  const what = write === undefined ? name : `${name} + ${write}`;
  const from = base === undefined ? '' : ` on ${base.revision}`;
  const times = `${seconds(startUs)} to ${outcome === 'unknown' ? 'no answer' : seconds(endUs)}`;
  const result = seen === undefined ? outcome : `at ${seen.revision}`;
  return `${client} via ${via}: ${kind} ${what}${from} (${times}): ${result}`;
}

function seconds(atUs: number): string {
  return `${(atUs / 1_000_000).toFixed(3)} s`;
}
