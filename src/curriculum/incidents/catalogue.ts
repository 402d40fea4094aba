/*
 * The incident list, for use at build time only. A browser would download every incident's causes.
 */
export { listIncidents } from '../../../labs/host/incident/summaries.ts';
