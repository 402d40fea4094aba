/* Source: pkg/apis/apps/validation/validation.go */
import {
  forbiddenField,
  invalidValue,
  required,
  unsupported,
  type FieldError,
} from '../field-error.ts';
import { checkAtMost100Percent, checkIntOrPercent } from './field-checks.ts';

interface Strategy {
  readonly type?: string;
  readonly rollingUpdate?: { maxUnavailable?: number | string; maxSurge?: number | string };
}

export function checkDeploymentStrategy(strategy: Strategy = {}): FieldError[] {
  const { rollingUpdate, type } = strategy;
  const at = 'spec.strategy.rollingUpdate';
  if (type === 'Recreate') {
    const why = "may not be specified when strategy `type` is 'Recreate'";
    return rollingUpdate ? [forbiddenField(at, why)] : [];
  }
  if (type !== 'RollingUpdate') {
    return [unsupported('spec.strategy', asInternal(strategy), ['Recreate', 'RollingUpdate'])];
  }
  const { maxSurge = 0, maxUnavailable = 0 } = rollingUpdate ?? {};
  const errors = [
    ...checkAtMost100Percent(maxUnavailable, `${at}.maxUnavailable`),
    ...checkIntOrPercent(maxSurge, `${at}.maxSurge`),
  ];
  if (isZero(maxUnavailable) && isZero(maxSurge)) {
    const why = 'may not be 0 when `maxSurge` is 0';
    errors.push(invalidValue(`${at}.maxUnavailable`, maxUnavailable, why));
  }
  return errors;
}

/** Unlike a Deployment, a DaemonSet either surges or lets pods be unavailable, never both. */
export function checkDaemonSetStrategy(strategy: Strategy = {}): FieldError[] {
  const { rollingUpdate, type } = strategy;
  const at = 'spec.updateStrategy.rollingUpdate';
  if (type === 'OnDelete') return [];
  if (type !== 'RollingUpdate') {
    return [
      unsupported('spec.updateStrategy', asInternal(strategy), ['RollingUpdate', 'OnDelete']),
    ];
  }
  const { maxSurge = 0, maxUnavailable = 0 } = rollingUpdate ?? {};
  const errors = [
    ...checkAtMost100Percent(maxUnavailable, `${at}.maxUnavailable`),
    ...checkAtMost100Percent(maxSurge, `${at}.maxSurge`),
  ];
  if (isZero(maxUnavailable) !== isZero(maxSurge)) return errors;
  return [
    ...errors,
    isZero(maxSurge)
      ? required(`${at}.maxUnavailable`, 'cannot be 0 when maxSurge is 0')
      : invalidValue(`${at}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero'),
  ];
}

/** Upstream reads a string that's neither a number nor a percentage as 0. */
function isZero(share: number | string): boolean {
  return !Number(String(share).replace(/%$/, ''));
}

/** Errors print the API server's internal type, which has Go's field names. */
function asInternal({ rollingUpdate, type }: Strategy): object {
  const { maxSurge: MaxSurge = 0, maxUnavailable: MaxUnavailable = 0 } = rollingUpdate ?? {};
  return { Type: type, RollingUpdate: rollingUpdate ? { MaxUnavailable, MaxSurge } : null };
}
