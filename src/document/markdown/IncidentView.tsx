import { useComputed, useSignal, useSignalEffect } from '@preact/signals';
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import TopologyStage from '../../lab/diagram/TopologyStage.tsx';
import LabStatus from '../../lab/narration/LabStatus.tsx';
import Workspace, { type WorkspaceProps } from '../../lab/workspace/Workspace.tsx';
import { isHelpOff } from '../../progress/practice/page-run.ts';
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
      {!isHelpOff.value && (
        <button type="button" onClick={() => (isRevealed.value = true)}>
          Show live status
        </button>
      )}
    </p>
  );
  const scene = hasScene.value ? session.scene.peek() : undefined;
  const isEtcd = session.words.profile === 'etcd';
  const stage = isEtcd ? <EtcdMembers scene={scene} /> : <TopologyStage scene={scene} />;
  return <Workspace {...props} cover={{ label, stage, status: <LabStatus session={session} /> }} />;
}

/** etcd by itself is drawn as a ring, which has no form without status. */
function EtcdMembers({ scene }: { scene: Scene | undefined }) {
  const names = scene?.machines.filter(({ role }) => role === 'etcd').map(({ name }) => name);
  return (
    <div class="q-view-stage q-md-members" id="q-view-stage">
      {names && <p>An etcd cluster without Kubernetes, on {names.join(', ')}.</p>}
    </div>
  );
}
