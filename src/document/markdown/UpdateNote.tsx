import { encodeLabFile } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument, LabSource } from '../../../labs/host/protocol/lab-file.ts';
import { listVersions } from './saved-files.ts';

interface Props {
  /** The published lab's id. */
  id: string;
  lab: LabDocument;
  /** Whether `lab` is a saved version rather than the one that the page publishes. */
  isEarlier: boolean;
}

/** Offers the reader's saved lab if a published file has changed since they last used it. */
export default function UpdateNote({ id, isEarlier, lab }: Props) {
  const versions = listVersions(id);
  const [, earlier] = versions[0] ?? [];
  const hasStarted = versions.some(([saved]) => saved === lab.words.id);
  if (earlier === undefined || (hasStarted && !isEarlier)) return null;
  return (
    <aside class="q-md-note not-content" aria-label="Earlier version">
      <p>
        {isEarlier
          ? 'This is the version that you started. Finishing it counts as finishing the lab.'
          : 'This lab has changed since you last used it, so it starts on a new cluster.'}
      </p>
      <p class="q-md-actions">
        <button type="button" onClick={() => void openVersion(isEarlier ? undefined : earlier)}>
          {isEarlier ? 'Open the current version' : 'Continue the earlier version'}
        </button>
      </p>
    </aside>
  );
}

async function openVersion(saved: LabSource | undefined): Promise<void> {
  const fragment = saved ? `#md=${await encodeLabFile(saved)}` : '';
  location.assign(location.pathname + location.search + fragment);
}
