/**
 * The API: what objects there are, and the rules that hold for them, wherever they are.
 *
 * In Kubernetes these are the modules k8s.io/api and k8s.io/apimachinery together with what the API
 * server's registry knows of each kind. Client and server speak of the same shapes, so they live on
 * the lowest floor: pure data and pure functions, which import nothing. `kind.ts` says what a kind
 * is, `kinds/` has them, `status.ts` the answers that are no object, `selector.ts` what picks
 * objects out, `timestamp.ts` times and ages, `certificate.ts` certificates as plain values. Which
 * fields there are is data, too: `type-table.ts` has them, and `decode.ts` holds JSON against it.
 *
 * Sentences that the API server says are kept word for word, because readers search for them.
 *
 * What it leaves out: protobuf and CBOR, conversion between versions, OpenAPI.
 *
 * Source:  Kubernetes v1.36
 */
export { decodeBase64, encodeBase64, sizeOfBase64 } from './base64.ts';
export * from './bootstrap-token.ts';
export { escapeUrl } from './escape.ts';
export * from './certificate.ts';
export { complete, decodeObject, describeUnknown, type Complain } from './decode-object.ts';
export { parseSchedule, type CronSchedule } from './cron-schedule.ts';
export { decodeAs, goType, NO_QUANTITY, type Decoded } from './decode.ts';
export * from './field-error.ts';
export { describeGo, describeUnstructured } from './go-value.ts';
export { applyOperations, findUnknown, readOperations, type Operation } from './json-patch.ts';
export { findJsonFault } from './json-fault.ts';
export { decodeJson, encodeJson, inGoOrder, isFields, type Json, type JsonFields } from './json.ts';
export {
  completeKind,
  groupVersionOf,
  type Cell,
  type Column,
  type Kind,
  type KindRules,
  type Subresource,
  type Verb,
} from './kind.ts';
export * from './kinds/index.ts';
export { applyFields, trackWrite, uniteFields, type Writer } from './managed-fields/index.ts';
export { applyMergePatch } from './merge-patch.ts';
export * from './meta-selector.ts';
export { isLabelValue, isQualifiedName, nameAlphabet } from './name-rule.ts';
export * from './object.ts';
export { isNodeWanted, matchesTerm, type NamedNode } from './node-affinity.ts';
export { requestsOf, thousandthsOf, type Resources } from './pod-requests.ts';
export { parseQuantity } from './quantity.ts';
export * from './selector.ts';
export * from './status.ts';
export { diffThreeWays, diffTwoWays } from './strategic-diff.ts';
export { MergeError, mergeStrategically } from './strategic-merge.ts';
export { ageOf, humanDuration, parseTimestamp } from './timestamp.ts';
export { tolerates } from './toleration.ts';
export { addTypes, shapeOf, UNSTRUCTURED } from './type-shape.ts';
export { hostPortsOf, isHostPortTaken } from './kinds/host-ports.ts';
export { parseShared, shareParsed } from './shared-json.ts';
export { API_STAGES, findStageLog, requestStageLog } from './stages.ts';
export type { ApiStage, StageEntry, StageLog } from './stages.ts';
