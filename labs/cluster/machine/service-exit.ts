import { signalNumbers, type Exit, type Signal } from '../kernel/index.ts';
import type { RestartPolicy } from './unit-file.ts';

/** systemd's `Result` property: why a service stopped. */
export type ServiceResult =
  | 'success'
  | 'exit-code'
  | 'signal'
  | 'core-dump'
  | 'timeout'
  | 'protocol'
  | 'resources'
  | 'start-limit-hit';

/** Signals that count as a clean exit. Source: systemd.service(5), SuccessExitStatus= */
const cleanSignals: ReadonlySet<Signal> = new Set<Signal>([
  'SIGHUP',
  'SIGINT',
  'SIGTERM',
  'SIGPIPE',
]);

/** Exit status names shown in the journal, from libc, the LSB and systemd. */
const exitStatusNames: Readonly<Record<number, string>> = {
  0: 'SUCCESS',
  1: 'FAILURE',
  2: 'INVALIDARGUMENT',
  3: 'NOTIMPLEMENTED',
  4: 'NOPERMISSION',
  5: 'NOTINSTALLED',
  6: 'NOTCONFIGURED',
  7: 'NOTRUNNING',
  200: 'CHDIR',
  203: 'EXEC',
};

/**
 * Maps the main process's exit to a service result. `successStatuses` lists the codes and signals
 * in SuccessExitStatus=.
 */
export function resultOfExit(exit: Exit, successStatuses: readonly string[] = []): ServiceResult {
  if (successStatuses.includes(exit.signal ?? String(exit.code))) return 'success';
  if (exit.signal === undefined) return exit.code === 0 ? 'success' : 'exit-code';
  if (cleanSignals.has(exit.signal)) return 'success';
  return exit.signal === 'SIGQUIT' ? 'core-dump' : 'signal';
}

/** The waitid(2) classification of an exit. */
export function exitKind(exit: Exit): 'exited' | 'killed' | 'dumped' {
  if (exit.signal === undefined) return 'exited';
  return exit.signal === 'SIGQUIT' ? 'dumped' : 'killed';
}

/**
 * Formats an exit for the journal: `code=exited, status=1/FAILURE`, `code=killed, status=9/KILL`.
 */
export function describeExit(exit: Exit): string {
  const { signal } = exit;
  const status =
    signal === undefined
      ? `${exit.code}/${exitStatusNames[exit.code] ?? 'n/a'}`
      : `${signalNumbers[signal]}/${signal.slice(3)}`;
  return `code=${exitKind(exit)}, status=${status}`;
}

/**
 * Formats an exit for `systemctl status`: `code=exited, status=0/SUCCESS` or `code=killed,
 * signal=KILL`.
 */
export function describeExitBriefly(exit: Exit): string {
  if (exit.signal !== undefined) return `code=${exitKind(exit)}, signal=${exit.signal.slice(3)}`;
  const isNamed = exit.code <= 1 || exit.code >= 200;
  const name = isNamed ? exitStatusNames[exit.code] : undefined;
  return `code=exited, status=${exit.code}${name === undefined ? '' : `/${name}`}`;
}

/** Source: the Restart= table in systemd.service(5) */
export function shouldRestart(policy: RestartPolicy, result: ServiceResult): boolean {
  switch (policy) {
    case 'no':
      return false;
    case 'always':
      return true;
    case 'on-success':
      return result === 'success';
    case 'on-failure':
      return result !== 'success';
    case 'on-abnormal':
      return !['success', 'exit-code', 'protocol', 'resources'].includes(result);
  }
}
