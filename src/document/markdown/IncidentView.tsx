import { useComputed, useSignal, useSignalEffect } from '@preact/signals';
import TopologyStage from '../../lab/diagram/TopologyStage.tsx';
import LabStatus from '../../lab/narration/LabStatus.tsx';
import Workspace, { type WorkspaceProps } from '../../lab/workspace/Workspace.tsx';
import { isStatusCovered } from '../picture/status-cover.ts';

/** The workspace of a Markdown incident, which hides the live status until it's asked for. */
export default function IncidentView(props: WorkspaceProps) {
  const { session } = props;
  const isRevealed = useSignal(false);
  const isResolved = useComputed(() => session.steps.value[0]?.state === 'passed');
  useSignalEffect(() => {
    session.diagram.hasInside.value = isResolved.value;
    isStatusCovered.value = !isRevealed.value && !isResolved.value;
    // Even with live status, the sentence and the history would name the cause.
    session.isCovered.value = !isResolved.value;
  });
  // Only the hosts are drawn, so there's no need to redraw for each new scene.
  const hasScene = useComputed(() => session.scene.value !== undefined);
  if (isRevealed.value || isResolved.value) return <Workspace {...props} />;
  const label = (
    <p class="q-md-topology">
      <strong>Topology only</strong>
      <button type="button" onClick={() => (isRevealed.value = true)}>
        Show live status
      </button>
    </p>
  );
  const stage = <TopologyStage scene={hasScene.value ? session.scene.peek() : undefined} />;
  return <Workspace {...props} cover={{ label, stage, status: <LabStatus session={session} /> }} />;
}
