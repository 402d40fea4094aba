/**
 * What objects use of a ResourceQuota. The admission plugin and the controller must count alike, so
 * both use this code. It isn't exported from `api/index.ts`, to keep it out of the first download.
 *
 * Not simulated: pod-level resources and overhead, and the devices of ResourceClaims.
 *
 * Source: pkg/quota/v1/evaluator/core
 */
export * from './amounts.ts';
export * from './scopes.ts';
export * from './usage.ts';
