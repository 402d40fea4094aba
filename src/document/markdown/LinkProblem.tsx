import type { LabSource } from '../../../labs/host/protocol/lab-file.ts';
import CodeText from '../../ui/CodeText.tsx';
import FileActions from './FileActions.tsx';

export interface LinkProblemProps {
  /** Why the link can't be opened. Undefined if the URL has no file. */
  problem: string | undefined;
  /** The file, if the link is intact but the file has a mistake. */
  source: LabSource | undefined;
}

export default function LinkProblem({ problem, source }: LinkProblemProps) {
  if (problem === undefined) return null;
  return (
    <div class="q-md-note is-problem not-content">
      <p role="alert">
        <CodeText text={problem} />
      </p>
      {source && <FileActions source={source} />}
    </div>
  );
}
