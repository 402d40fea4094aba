import type { ChecklistTask } from '../definition/steps.ts';

export const CURL_SHOP = 'curl worker-1:30080';

/** A task that proves that the API accepts a change. */
export function scaleTask(replicas: number, text: string): ChecklistTask {
  return {
    text,
    hint: 'Use `kubectl scale`. If it fails just after a host goes down, run it again.',
    command: `kubectl scale deployment shop --replicas=${replicas}`,
  };
}
