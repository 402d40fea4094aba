/* What the monitors of incidents and demos share. */
import { sleep, type Process, type Program, type Task } from '../../cluster/kernel/index.ts';

/** Sends request number `n`, and returns its error if it fails. */
export type Send = (process: Process, n: number) => Task<string | undefined>;

/** A request starts when it's due, even if the previous one is still waiting. */
export function repeatRequest(
  periodUs: number,
  send: Send,
  onResult: (atUs: number, error: string | undefined, sentUs: number) => void,
): Program {
  function* sample(process: Process, n: number): Task<void> {
    const sentUs = process.nowUs;
    const error = yield* send(process, n);
    onResult(process.nowUs, error, sentUs);
  }
  return function* (process) {
    for (let n = 0; ; n++) {
      process.go(sample(process, n));
      yield* sleep(periodUs);
    }
  };
}

/** Addresses are removed, as they would reveal an incident's broken host. */
export function shortenError(error: string): string {
  if (/timeout|timed out|deadline/i.test(error)) return 'timed out';
  if (error.includes('x509')) return 'certificate error';
  if (error.endsWith('EOF')) return 'connection closed';
  return error.replace(/^.*: /, '');
}
