import { charge, COST, limitCount, limitLength } from '../../cluster/kernel/index.ts';
import type { Json } from './value.ts';

/**
 * Charges the CPU cost of building or scanning a value, and enforces the size limit. Nested values
 * aren't counted.
 */
export function chargeValue(value: Json): void {
  if (typeof value === 'string') {
    limitLength(value.length);
    charge(value.length * COST.copy);
  } else if (Array.isArray(value)) {
    limitCount(value.length, 'elements');
    charge(value.length * COST.scan);
  } else if (typeof value === 'object' && value !== null) charge(Object.keys(value).length * 0.75);
}
