/* A team's page on one of the course's labs. See labs/host/steps/team-page.ts. */
import type { OpenRequest } from '../../../../labs/host/protocol/protocol.ts';
import { stepMarkers } from './step-markers.ts';

/** Tells a course lab which of its steps the page marks. Only a team's page has such markers. */
export function withMarkedSteps(request: OpenRequest): OpenRequest {
  if (globalThis.document === undefined || request.lesson.startsWith('team/')) return request;
  const markedSteps = stepMarkers().map(({ dataset }) => dataset['step']!);
  return markedSteps.length === 0 ? request : { ...request, markedSteps };
}
