import './diagrams.css';
import type { Story } from '../../../labs/host/protocol/protocol.ts';
import CycleTable from './CycleTable.tsx';
import PodLanes from './PodLanes.tsx';
import RaftLogs from './RaftLogs.tsx';
import Reconciles from './Reconciles.tsx';
import RulePath from './RulePath.tsx';

export interface Progress {
  /** The shown frame's `at`. */
  at: number;
  /** The conclusion shows the whole diagram, without marking one part as the current one. */
  isLast: boolean;
}

/** Has no state and no effects, so the reference pages can render it while the site is built. */
export default function InsideDiagram({ story, ...progress }: Progress & { story: Story }) {
  if (!story.diagram) return null;
  const { subject = '' } = story;
  return (
    <div class="q-inside-diagram">
      {story.view === 'etcd' && <RaftLogs moment={story.diagram.moments[progress.at]!} />}
      {story.view === 'scheduler' && <CycleTable {...story.diagram} pod={subject} {...progress} />}
      {story.view === 'controllers' && <Reconciles {...story.diagram} {...progress} />}
      {story.view === 'kubelet' && <PodLanes {...story.diagram} pod={subject} {...progress} />}
      {story.view === 'rules' && <RulePath {...story.diagram} {...progress} />}
    </div>
  );
}
