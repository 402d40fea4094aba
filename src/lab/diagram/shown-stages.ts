import type { ApiRequestState } from '../../../labs/host/protocol/protocol.ts';
import type { LabSession } from '../session/lab-session.ts';

/**
 * Decides whether to show the API server's stages: during a trace's hop at the API server, or if
 * the step asks for them.
 */
export function shownStages({
  diagram,
  history,
  shownStep,
  words,
}: LabSession): { readonly request: ApiRequestState | undefined } | undefined {
  const trace = diagram.trace.value;
  if (trace) {
    const request = trace.hops[trace.current]?.apiRequest;
    return request && { request };
  }
  const step = words.steps.find(({ id }) => id === shownStep.value);
  return step?.showsApiStages && { request: history.shownScene.value?.cluster?.apiRequest };
}
