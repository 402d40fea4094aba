import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';

/** Calls `onChange` when the reader changes the lab, which outdates a link that they've copied. */
export function useOnChange({ recordStore }: LabSession, onChange: () => void): void {
  const inputs = recordStore?.inputs.value ?? [];
  useEffect(onChange, [inputs.findLastIndex(({ input }) => input.type !== 'resize')]);
}
