import type { Sample } from '../../../labs/host/protocol/incident.ts';

/**
 * This many consecutive failures count as an outage. That's enough samples to cover every worker
 * and both kinds of API request.
 */
const OUTAGE_COUNT = 10;

export interface RequestHealth {
  /** The label rarely changes, so it's suitable for screen reader announcements. */
  readonly label: 'No data' | 'OK' | 'Degraded' | 'Down';
  /** `HTTP 502 (4/30)`. The error comes first, in case the line is cut off. */
  readonly detail: string;
}

/** Any failed sample counts, so that an intermittent fault isn't shown as OK between bursts. */
export function requestHealth(samples: readonly Sample[]): RequestHealth {
  const isDown = samples.slice(-OUTAGE_COUNT).every(({ error }) => error !== undefined);
  const errors = samples.flatMap(({ error }) => error ?? []);
  if (samples.length === 0) return { label: 'No data', detail: '' };
  if (errors.length === 0) return { label: 'OK', detail: 'no recent errors' };
  return {
    label: isDown ? 'Down' : 'Degraded',
    detail: `${errors.at(-1)} (${errors.length}/${samples.length})`,
  };
}
