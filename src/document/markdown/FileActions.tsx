import { encodeLabFile } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabSource } from '../../../labs/host/protocol/lab-file.ts';
import { download } from '../../ui/download.ts';
import { linkTo } from '../../link-to.ts';

/** Gets a lab's Markdown back out of its link. */
export default function FileActions({ source }: { source: LabSource }) {
  const save = (): void => {
    download(new File([source.text], `${source.name || 'lab'}.md`, { type: 'text/markdown' }));
  };
  const edit = async (): Promise<void> => {
    const url = `${linkTo('/create/')}#md=${await encodeLabFile(source)}`;
    if (window === top) location.assign(url);
    else open(url, '_blank', 'noopener');
  };
  return (
    <p class="q-md-actions print:hidden">
      <button type="button" onClick={() => void edit()}>
        Edit a copy
      </button>
      <button type="button" onClick={save}>
        Download the file
      </button>
    </p>
  );
}
