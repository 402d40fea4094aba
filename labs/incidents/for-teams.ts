/* The public API for a team's incidents, imported as `#course/incident`. Never rename an export. */
export {
  externalTopology,
  stackedTopology,
  virtualTopology,
  withFiles,
  zonedTopology,
} from '../topology/spec.ts';
export type { Action, Cause, Expectation, Incident } from './incident.ts';
export { holds } from './lines/objects.ts';
export { reboot, restartAddon, restartService, restartStaticPod } from './lines/restarts.ts';
export { editManifest } from './lines/static-pods.ts';
export { between, exactly, hasQuorum, none, requests, some } from '../observers/account/facts.ts';
