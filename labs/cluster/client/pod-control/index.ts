/**
 * Pod handling shared by the workload controllers: creating pods in growing batches, deleting them,
 * choosing which to delete first, and reading their state. Creations and deletions are recorded as
 * expectations, so a controller doesn't repeat them while its cache is catching up.
 *
 * Source: pkg/controller/controller_utils.go
 */
export { controllerOf } from '../controller/ownership.ts';
export { deleteOldestRevisions, syncHistory, REVISION_LABEL } from './history.ts';
export { createPod, deletePod, deletePods } from './pods.ts';
export { isActive, isAvailable, isReady, isTerminal, nodeKey, readySince } from './pod-state.ts';
export { slowStartBatch, type BatchResult } from './slow-start.ts';
export { HASH_LABEL, isSameTemplate, templateHash } from './template-hash.ts';
export { runConcurrently } from './run-concurrently.ts';
export { choosePodsToDelete } from './scale-down.ts';
