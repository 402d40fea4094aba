import type { LabView } from '../definition/lesson.ts';
import { findObject } from './checks.ts';

interface Condition {
  readonly type: string;
  readonly status: string;
}

/** Whether the API has this node, and says that it's `Ready`. */
export function isNodeReady(view: LabView, node: string): boolean {
  const conditions = findObject(view, `/registry/minions/${node}`)?.status?.['conditions'] ?? [];
  return (conditions as Condition[]).some(
    ({ type, status }) => type === 'Ready' && status === 'True',
  );
}
