import type { IncidentBrief } from '../../../labs/host/protocol/incident.ts';
import type { WhyAnswer } from '../../../labs/host/protocol/protocol.ts';

/**
 * An incident must name something that's drawn, even if its cause is a Secret or a Role. A chain
 * that reaches the cause knows better, so its numbers replace the outline.
 */
export function outlinedSubjects(
  { highlight }: Pick<IncidentBrief, 'highlight'>,
  why: WhyAnswer | undefined,
): readonly string[] {
  return why?.outcome === 'explained' ? [] : highlight;
}

export function describeFigure(why: WhyAnswer | undefined): string {
  return [
    'The cluster when you were paged.',
    why && 'Numbers in the diagram match the list below.',
    why?.outcome !== 'explained' && 'A thick red outline marks the part that was most involved.',
  ]
    .filter(Boolean)
    .join(' ');
}
