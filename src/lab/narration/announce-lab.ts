import { effect } from '@preact/signals';
import { announce, dropClusterNews } from '../../ui/announce.ts';
import type { LabSession } from '../session/lab-session.ts';
import { labStatus } from './status-text.ts';

/** Announces what a lab says about itself: a fault, a rewind, or that its time has stopped. */
export function announceLabStatus(session: LabSession): void {
  session.statusMessage.subscribe((text) => announce(text, 'task'));
  session.run.subscribe(dropClusterNews);
  let known: string | undefined;
  effect(() => {
    const isHeard = session.isReady.value && session.clock.value.sleepCause !== 'hidden';
    const status = isHeard ? labStatus(session) : undefined;
    if (status && status !== known) announce(status, 'task');
    known = status;
  });
}
