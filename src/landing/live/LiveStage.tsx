import { useRef } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import DiagramPane from '../diagram/DiagramPane.tsx';
import LiveDiagram from '../diagram/LiveDiagram.tsx';
import { useSceneUpdates } from '../diagram/use-scene-updates.ts';

export default function LiveStage({ session, root }: { session: LabSession; root: HTMLElement }) {
  // On a phone, the explanation needs scenes while the diagram is still below the fold.
  useSceneUpdates(useRef(root), session);
  return (
    <DiagramPane session={session}>
      <LiveDiagram session={session} />
    </DiagramPane>
  );
}
