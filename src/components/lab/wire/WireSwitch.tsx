import { useSignal } from '@preact/signals';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../../../lab/lab-session.ts';
import { isWide } from '../width.ts';

interface Props {
  session: LabSession;
}

/** The wire takes the terminal's place, unless the lab has the page to itself. */
export function isTerminalCovered(session: LabSession): boolean {
  return session.isWireShown.value && !isWide.value;
}

/** Beside the tabs of the terminals: shows what passes between the machines. */
export default function WireSwitch({ session }: Props) {
  return (
    <button
      type="button"
      class="q-wire-switch"
      aria-pressed={session.isWireShown.value}
      title="Who talks to whom: each request, live"
      onClick={() => {
        session.isWireShown.value = !session.isWireShown.value;
      }}
    >
      Wire
    </button>
  );
}

/** The pane itself, whose code comes when it is first opened. It then stays, and keeps its rows. */
export function LazyWire({ session }: Props) {
  const pane = useSignal<{ Pane: FunctionComponent<Props & { isShown: boolean }> } | undefined>(
    undefined,
  );
  const isShown = session.isWireShown.value;
  useEffect(() => {
    if (!isShown || pane.value !== undefined) return;
    void import('./WirePane.tsx').then(
      ({ default: Pane }) => {
        pane.value = { Pane };
      },
      () => {
        session.isWireShown.value = false;
        session.said.value =
          'The request list couldn’t be loaded. Check your connection and reload.';
      },
    );
  }, [isShown]);
  if (pane.value === undefined) return null;
  const { Pane } = pane.value;
  return <Pane session={session} isShown={isShown} />;
}
