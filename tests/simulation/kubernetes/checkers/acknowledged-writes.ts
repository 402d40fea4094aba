import { formatOperation, type History } from '../history.ts';
import type { Checker, Finding } from './checker.ts';

/**
 * Checks that each ConfigMap ends up with every acknowledged write exactly once, and with no
 * rejected write.
 */
export function checkAcknowledgedWrites(): Checker {
  return { conclude: check };
}

function check({ operations, final }: History): Finding | undefined {
  for (const operation of operations) {
    const { name, write, outcome } = operation;
    if (write === undefined || outcome === 'unknown') continue;
    const times = final.get(name)?.writes.filter((one) => one === write).length ?? 0;
    if (times === (outcome === 'done' ? 1 : 0)) continue;
    const rule =
      outcome === 'done' ? 'acknowledged writes survive' : 'rejected writes are not applied';
    return { rule, what: `${formatOperation(operation)}, and is there ${times} times` };
  }
  return undefined;
}
