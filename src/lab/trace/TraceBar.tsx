import { useComputed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { LabSession } from '../session/lab-session.ts';
import { useLoaded } from '../../ui/use-loaded.ts';

interface Props {
  session: LabSession;
  children?: ComponentChildren;
}

/**
 * Shows the trace player while a trace is open, and otherwise its children (the sentence). A
 * warning that the lab is paused takes priority over the player.
 */
export default function TraceBar({ session, children }: Props) {
  const trace = session.trace.value;
  const hasPauseWarning = useComputed(() => {
    const { isAsleep, speed, waiting } = session.clock.value;
    return isAsleep || (speed === 0 && waiting !== undefined);
  }).value;
  const loaded = useLoaded('The trace', () => import('./TracePlayer.tsx'), {
    isWanted: Boolean(trace),
    key: trace?.id,
    onFail: () => {
      session.ask({ type: 'trace', isOn: false });
    },
  });
  if (!trace || typeof loaded !== 'object') return <>{children}</>;
  const Player = loaded.default;
  return (
    <>
      {hasPauseWarning && children}
      <Player key={trace.id} session={session} trace={trace} isHidden={hasPauseWarning} />
    </>
  );
}
