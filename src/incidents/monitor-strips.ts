/* What the card and the debrief show of the monitor's requests. */
import type { IncidentStatus, Sample } from '../../labs/host/protocol/incident.ts';
import type { Strip } from '../ui/strips/strip.ts';

export function monitorStrips(
  status: IncidentStatus | undefined,
): (Strip & { readonly samples: readonly Sample[] })[] {
  return [
    { name: 'Customer', changes: status?.customerLevels ?? [], samples: status?.customers ?? [] },
    { name: 'API', changes: status?.apiLevels ?? [], samples: status?.api ?? [] },
  ];
}

/** `HTTP 502 (4/30)`. The error comes first, in case the line is cut off. */
export function formatErrors(samples: readonly Sample[]): string {
  if (samples.length === 0) return 'no data';
  const errors = samples.flatMap(({ error }) => error ?? []);
  if (errors.length === 0) return 'no recent errors';
  return `${errors.at(-1)} (${errors.length}/${samples.length})`;
}
