import { useRef } from 'preact/hooks';
import type { LabSession } from '../../lab/session/lab-session.ts';
import DiagramPane from '../../lab/diagram/DiagramPane.tsx';
import LiveDiagram from '../../lab/diagram/LiveDiagram.tsx';
import { useSceneUpdates } from '../../lab/session/use-scene-updates.ts';

export default function LiveStage({ session, root }: { session: LabSession; root: HTMLElement }) {
  // On a phone, the explanation needs scenes while the diagram is still below the fold.
  useSceneUpdates(useRef(root), session);
  return (
    <DiagramPane session={session}>
      <LiveDiagram session={session} />
    </DiagramPane>
  );
}
