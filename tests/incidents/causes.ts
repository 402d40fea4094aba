/* Divides the causes among test files, so that they run in parallel and each runs once. */
import { allIncidents } from '../../labs/incidents/index.ts';
import { proveCause } from './prove.ts';

/** The causes in the quick set. */
const SAMPLE = ['node-not-ready/kubelet-disabled', 'kubectl-fails-at-random/no-check'];
export const CAUSE_SHARD_COUNT = 6;

const causes = allIncidents().flatMap((incident) =>
  incident.causes.map(({ id }, index) => ({ incident, index, name: `${incident.id}/${id}` })),
);

/** Tests the causes in `SAMPLE`, or every cause of the incident named by `QUORATE_INCIDENT`. */
export function proveSample(): void {
  const only = process.env['QUORATE_INCIDENT'];
  const chosen = causes.filter(({ incident, name }) =>
    only === undefined ? SAMPLE.includes(name) : [incident.id, name].includes(only),
  );
  for (const { incident, index } of chosen) proveCause(incident, index);
}

/** Tests one shard of the causes that aren't in `SAMPLE`. `part` starts at 1. */
export function proveCauseShard(part: number): void {
  const rest = causes.filter(({ name }) => !SAMPLE.includes(name));
  for (const [at, { incident, index }] of rest.entries()) {
    if (at % CAUSE_SHARD_COUNT === part - 1) proveCause(incident, index);
  }
}
