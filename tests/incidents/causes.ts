/* Divides the causes between the test sets, and decides how thoroughly each is tested. */
import { allIncidents } from '../../labs/incidents/index.ts';
import { askedFor, isDeep, isExhaustive, sample, seededNumber } from '../depth.ts';
import { proveCause } from './prove.ts';

/** The cause in the quick set. */
const SAMPLE = ['pods-pending/scheduler-typo'];

/**
 * CI runs every cause's evidence, and the reference fix of each incident's first cause. Only these
 * also get the long wait and the other fixes. They cover each kind of verdict, and faults that time
 * could heal: back-offs, evictions, garbage collection and leader elections.
 */
export const THOROUGH_IN_CI = [
  'node-not-ready/kubelet-disabled',
  'kubectl-fails-at-random/no-check',
  'kubectl-down/wrong-etcd-port',
  'nothing-resolves/forwarding-loop',
  'pods-evicted/disk-full',
  'scale-up-ignored/binding-deleted',
];

/** Every deep run is as thorough with these, whichever others it draws. */
export const THOROUGH_IN_EACH_DEEP_RUN = [
  'api-down-after-storage-outage/two-members-lost',
  'certificate-errors/missed-node',
  'no-recovery-after-power-cut/webhook-blocks-itself',
  'timeouts-since-deploy/kube-proxy-disconnected',
];

/** `test:lab` and `test:changed` name incidents, or `INCIDENT/CAUSE`, with commas between them. */
const named = process.env['QUORATE_INCIDENT']?.split(',');

export const allCauses = allIncidents().flatMap((incident) =>
  incident.causes.map(({ id }, index) => ({ incident, index, name: `${incident.id}/${id}` })),
);

/** Tests the causes in `SAMPLE`, or every cause of the named incidents. */
export function proveSample(): void {
  const chosen = allCauses.filter(({ incident, name }) =>
    named ? named.includes(incident.id) || named.includes(name) : SAMPLE.includes(name),
  );
  for (const cause of chosen) prove(cause);
}

const others = named ? [] : allCauses.filter(({ name }) => !SAMPLE.includes(name));
const drawn = sample('incident causes', others);

/** The causes that `proveSample` leaves. */
export const fullSetCauses = others.filter(
  (cause) => drawn.includes(cause) || THOROUGH_IN_EACH_DEEP_RUN.includes(cause.name),
);

export function prove({ incident, index, name }: (typeof allCauses)[number]): void {
  const isAskedFor = named !== undefined || askedFor.includes(`incident/${incident.id}`);
  const isThorough =
    isAskedFor || isDeep || name.startsWith('team/') || THOROUGH_IN_CI.includes(name);
  proveCause(incident, index, {
    isThorough,
    skipsChecks: !isThorough && index > 0 && !SAMPLE.includes(name),
    startingHost: isAskedFor || isExhaustive ? 'each' : isDeep ? seededNumber(name) : 0,
  });
}
