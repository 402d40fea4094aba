import { useComputed, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import type TracePlayer from './TracePlayer.tsx';

interface Props {
  session: LabSession;
  children?: ComponentChildren;
}

/**
 * Shows the trace player while a trace is open, and otherwise its children (the narration line). A
 * warning that the lab is paused takes priority over the player.
 */
export default function TraceBar({ session, children }: Props) {
  const loaded = useSignal<{ default: typeof TracePlayer } | undefined>(undefined);
  const trace = session.trace.value;
  const hasPauseWarning = useComputed(() => {
    const { isAsleep, speed, waiting } = session.clock.value;
    return isAsleep || (speed === 0 && waiting !== undefined);
  }).value;
  useEffect(() => {
    if (!trace) return;
    void import('./TracePlayer.tsx').then(
      (module) => (loaded.value = module),
      () => {
        session.ask({ type: 'trace', isOn: false });
        session.statusMessage.value =
          'The trace couldn’t be loaded. Check your connection and reload.';
      },
    );
  }, [trace?.id]);
  if (!trace || !loaded.value) return <>{children}</>;
  const Player = loaded.value.default;
  return (
    <>
      {hasPauseWarning && children}
      <Player key={trace.id} session={session} trace={trace} isHidden={hasPauseWarning} />
    </>
  );
}
