/**
 * ResourceQuota usage accounting. The admission plugin and the quota controller share this code so
 * that their counts agree. It isn't exported from `api/index.ts`, to keep it out of the initial
 * bundle.
 *
 * Not simulated: pod-level resources and overhead, and the devices of ResourceClaims.
 *
 * Source: pkg/quota/v1/evaluator/core
 */
export * from './amounts.ts';
export * from './scopes.ts';
export * from './usage.ts';
