import type { LabRequest } from '../../../labs/host/protocol/protocol.ts';

const ACTIONS = new Set<LabRequest['type']>([
  'type',
  'fault',
  'save-file',
  'write-file',
  'skip',
  'solve',
  'solve-section',
]);

/** Such a request ends a look back, and an earlier command's dot would mislead after it. */
export function changesCluster({ type }: LabRequest): boolean {
  return ACTIONS.has(type);
}
