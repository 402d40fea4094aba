import { signal } from '@preact/signals';
import type { LabSession } from '../../lab/session/lab-session.ts';

/** The lab that's open. It and the pictures load separately, in either order. */
export const liveLab = signal<LabSession | undefined>(undefined);
