import { useComputed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { LabSession } from '../session/lab-session.ts';

interface Props {
  session: LabSession;
  /** Whether they include Show everything. */
  hasSwitch?: boolean;
  children: ComponentChildren;
}

/** The toolbar's buttons, which need more room once the clock shows a date. */
export default function ToolbarActions({ session, hasSwitch, children }: Props) {
  const hasDate = useComputed(() => session.clock.value.skippedUs !== undefined).value;
  return (
    <div
      class={`q-toolbar-actions${hasDate ? ' has-date' : ''}`}
      data-has-switch={hasSwitch || undefined}
    >
      {children}
    </div>
  );
}
