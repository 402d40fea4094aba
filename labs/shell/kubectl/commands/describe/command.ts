import { loadModule, type Task } from '../../../../cluster/kernel/index.ts';
import type { Failure } from '../../cli/failure.ts';
import { fileFlags, make, selectorFlags, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const describeFlags: readonly Flag[] = [
  ...selectorFlags,
  ...fileFlags,
  { ...make.bool('show-events'), initial: 'true' },
  make.count('chunk-size', '500'),
];

/** The describers are large, so they load on demand. */
export function* describe(session: Session): Task<number | Failure> {
  return yield* (yield* loadModule('kubectl-describe')).describe(session);
}
