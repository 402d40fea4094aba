import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import { linkToLab } from './lab-urls.ts';
import { listSavedFiles } from './saved-files.ts';

/** Offers the reader's saved lab if a published file has changed since they last used it. */
export default function UpdateNote({ id, lab }: { id: string; lab: LabDocument }) {
  const versions = listSavedFiles().filter(([, { published }]) => published === id);
  const [, earlier] = versions[0] ?? [];
  if (earlier === undefined || versions.some(([saved]) => saved === lab.words.id)) return null;
  return (
    <aside class="q-md-note not-content" aria-label="Earlier version">
      <p>This lab has changed since you last used it, so it starts on a new cluster.</p>
      <p class="q-md-actions">
        <button type="button" onClick={async () => location.assign(await linkToLab(earlier))}>
          Continue the earlier version
        </button>
      </p>
    </aside>
  );
}
