import './diagram-pane.css';
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import LazyInspector from './LazyInspector.tsx';
import { useSceneUpdates } from '../session/use-scene-updates.ts';

interface Props {
  session: LabSession;
  children: ComponentChildren;
}

/** Holds a live diagram and its inspector. It fills the box that its parent gives it. */
export default function DiagramPane({ session, children }: Props) {
  const pane = useRef<HTMLElement>(null);
  useSceneUpdates(pane, session);
  return (
    <section class="q-diagram-pane" aria-label="The cluster" ref={pane}>
      {children}
      <LazyInspector session={session} />
    </section>
  );
}
