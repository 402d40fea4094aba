import type { LabSession } from './lab-session.ts';

/** Whether the reader has done anything in the lab. Until then, no check has anything to judge. */
export function hasActed({ recordStore }: LabSession): boolean {
  return recordStore?.inputs.value.some(({ input }) => input.type !== 'resize') ?? true;
}
