import { failureText, isFailure, type Result } from '../rest/resource.ts';

/** Ends a reconcile. The error is logged and the key is retried with exponential back-off. */
export class ReconcileError extends Error {
  override name = 'ReconcileError';
}

/** Unwraps the result of an API call, or throws a `ReconcileError` if the call failed. */
export function unwrap<T>(result: Result<T>): T {
  if (isFailure(result)) throw new ReconcileError(failureText(result));
  return result as T;
}
