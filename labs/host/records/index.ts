/**
 * The lab's side of saved labs and shared links. A session logs its inputs and each command's exit
 * status. To reopen a record, it boots the starting cluster that the seed names, and ../replay.ts
 * repeats the inputs, translates values from older builds and reports the first difference.
 *
 * The page's side, which stores records, is src/lab/record-keeper.ts. See docs/compatibility.md.
 */
export { findDivergence, findMissingTarget, resultsOf } from './divergence.ts';
export { InputLog, type PromptPlace } from './input-log.ts';
export { startingCluster } from './starting-cluster.ts';
export { ValueTranslator } from './value-translator.ts';
