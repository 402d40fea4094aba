import { useComputed, useSignal, useSignalEffect } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { labScale } from '../../ui/lab-scale.ts';
import type { LabSession } from '../session/lab-session.ts';
import type { SpaceListener } from './space-needs.ts';

const USES = ['click', 'keydown', 'wheel'];
/** The least height in which a view is complete, before scaling. */
const STAGE_MIN_PX = 270;

/** Lets one terminal ask for more room while it's the one that is shown. */
export function useSpaceRequests(
  session: LabSession,
  name: string,
  isShown: boolean,
): SpaceListener {
  const size = session.terminalSize;
  const isEditing = useSignal(false);
  useEffect(() => {
    if (!isShown || !isEditing.value) return undefined;
    size.setEditing(true);
    return () => size.setEditing(false);
  }, [isShown, isEditing.value]);
  return {
    onEditing: (isOpen) => (isEditing.value = isOpen),
    onOutputHeight: (height) => {
      // A trace needs the diagram, and a replay's output would make the layout jump.
      const isFixed = session.trace.peek() !== undefined || session.replayed.peek() !== undefined;
      if (name === session.shownTerminal.peek() && !isFixed) size.outputHeight.value = height;
    },
  };
}

/** Gives the diagram its room back whenever there's something new to see in it. */
export function useDiagramRestore(session: LabSession): void {
  const size = session.terminalSize;
  const isTracing = useComputed(() => (session.trace.value?.hops.length ?? 0) > 0);
  useSignalEffect(() => {
    if (isTracing.value) size.restore();
  });
  useEffect(() => {
    const { diagram, isFilesShown, run, shownStep, shownTerminal } = session;
    const stops = [isFilesShown, run, shownStep, shownTerminal].map((state) =>
      state.subscribe(() => size.shrink()),
    );
    // Changing the view leaves the panes alone, unless long output has left no room to show it.
    const makeRoomForView = (): void => {
      const stage = document.querySelector<HTMLElement>('.q-view-stage');
      if ((stage?.offsetHeight ?? 0) < STAGE_MIN_PX * labScale.peek()) size.shrink();
    };
    stops.push(diagram.tab.subscribe(makeRoomForView));
    const restore = (): void => size.restore();
    const handleUse = ({ target }: Event): void => {
      // The inspector is as high as the terminal, and mustn't move while it's in use.
      if ((target as Element).closest('.q-inspector')) return;
      if ((target as Element).closest('.q-view-tabs')) makeRoomForView();
      if ((target as Element).closest('.q-view-stage, .q-separator, .q-resize')) size.shrink();
    };
    session.onFault.add(restore);
    for (const type of USES) document.addEventListener(type, handleUse, true);
    return () => {
      for (const stop of stops) stop();
      session.onFault.delete(restore);
      for (const type of USES) document.removeEventListener(type, handleUse, true);
    };
  }, []);
}
