/**
 * The lab's side of saved labs and shared links. A session logs its inputs, each command's exit
 * status, the cluster's decisions (kernel/decisions.ts) and where each copied value came from
 * (values/). To reopen a record, it boots the starting cluster that the seed names, and
 * ../replay.ts repeats the inputs and reports the first difference. A record from before format 5
 * is migrated first (releases/).
 *
 * The page's side, which stores records, is src/lab/session/records/record-store.ts.
 * See docs/compatibility.md.
 */
export { findDivergence, findMissingTarget, resultsOf } from './divergence.ts';
export { InputLog, type PromptId } from './input-log.ts';
export { Recorder, type Progress } from './recorder.ts';
export { startingCluster } from './starting-cluster.ts';
export { ReferenceFinder } from './values/reference-finder.ts';
