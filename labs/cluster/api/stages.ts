/*
 * What each stage of the API server did with one request. An observer asks for a log before the
 * request arrives, and each stage then writes its own entry. Other requests have no log, and
 * nothing in the cluster reads one, so a lab runs the same either way.
 */

export const API_STAGES = [
  'authentication',
  'authorization',
  'mutating-admission',
  'validation',
  'validating-admission',
  'etcd',
] as const;

export type ApiStage = (typeof API_STAGES)[number];

export interface StageEntry {
  readonly stage: ApiStage;
  readonly outcome: 'passed' | 'refused' | 'skipped';
  /** A short explanation for the UI that names the user, role, plugin, field or key. */
  readonly detail: string;
}

export class StageLog {
  #entries: readonly StageEntry[] = [];

  get entries(): readonly StageEntry[] {
    return this.#entries;
  }

  /** A write that is retried repeats its stages, so an entry replaces those from its stage on. */
  note(stage: ApiStage, outcome: StageEntry['outcome'], detail: string): void {
    const isEarlier = (entry: StageEntry): boolean =>
      API_STAGES.indexOf(entry.stage) < API_STAGES.indexOf(stage);
    this.#entries = [...this.#entries.filter(isEarlier), { stage, outcome, detail }];
  }
}

/** Keyed by the request head, which is the same object at the client, any proxy and the server. */
const logs = new WeakMap<object, StageLog>();

export function requestStageLog(head: object): StageLog {
  const log = logs.get(head) ?? new StageLog();
  logs.set(head, log);
  return log;
}

export function findStageLog(head: object): StageLog | undefined {
  return logs.get(head);
}
