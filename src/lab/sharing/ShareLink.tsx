import { useSignal } from '@preact/signals';
import { download } from '../../ui/download.ts';
import { pageUrl } from '../../ui/embedding.ts';
import Copied from '../../ui/Copied.tsx';
import { reviewLab } from './review-lab.ts';
import { useOnChange } from './use-on-change.ts';
import { URL_LENGTH_MAX, writeLink } from '../session/records/lab-link.ts';
import type { LabSession } from '../session/lab-session.ts';
import { formatOverflow } from '../session/records/record-notes.ts';
import { copyText } from '../../ui/copy-text.ts';
import { load } from '../../ui/loading/report.ts';

const messages = {
  nothing: 'You haven’t done anything in this lab yet, so just share this page’s URL.',
  copied: 'Copied. Anyone who opens the link can review your actions before they run.',
  saved: 'This lab is too large for a link, so it was saved as a file. Load it with “Open a file”.',
  refused: 'Your browser blocked clipboard access. Copy the link from here:',
};

const AS_LINK = { what: 'link', action: 'Copy the link' };
const AS_FILE = { what: 'file', action: 'Download the file' };

/** Shares the lab as a link, or as a file if it's too large, and opens shared files. */
export default function ShareLink({ session }: { session: LabSession }) {
  const note = useSignal('');
  const fileNote = useSignal('');
  const confirmation = useSignal('');
  const link = useSignal<string | undefined>(undefined);
  useOnChange(session, () => void (confirmation.value = ''));
  const share = async (): Promise<void> => {
    link.value = undefined;
    fileNote.value = '';
    confirmation.value = '';
    const record = session.recordStore?.record;
    if (record === undefined) {
      note.value = messages.nothing;
      return;
    }
    note.value = '';
    const { words } = session;
    const text = await writeLink(pageUrl(), words.id, record);
    const isFile = text.length > URL_LENGTH_MAX;
    if (!(await reviewLab(words, record.inputs, isFile ? AS_FILE : AS_LINK))) return;

    const overflow = formatOverflow(record.inputs);
    if (isFile) {
      const name = `${words.id.replace('/', '-')}.lab.txt`;
      download(new File([`${text}\n`], name, { type: 'text/plain' }));
      confirmation.value = `${messages.saved} ${overflow}`;
    } else if (await copyText(text)) {
      confirmation.value = `${messages.copied} ${overflow}`;
    } else {
      note.value = `${overflow} ${messages.refused}`;
      link.value = text;
    }
  };
  const open = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    const opener = await load('Part of the lab', import('./open-lab-file.ts'));
    note.value = '';
    if (opener) fileNote.value = await opener.openLabFile(file);
  };
  return (
    <>
      <button type="button" onClick={() => void share()}>
        Copy a link to this cluster
        <small>Includes your commands, files and faults.</small>
      </button>
      {confirmation.value !== '' && <Copied text={confirmation.value} />}
      <p role="status" hidden={note.value === ''}>
        {note.value}
        {link.value !== undefined && (
          <input readOnly value={link.value} aria-label="Link to this cluster" />
        )}
      </p>
      <label class="q-file">
        Open a file
        <small>Load a lab that was downloaded or shared as a file.</small>
        <input
          type="file"
          accept=".txt,text/plain"
          onChange={(event) => void open(event.currentTarget.files?.[0])}
        />
      </label>
      <p role="status" hidden={fileNote.value === ''}>
        {fileNote.value}
      </p>
    </>
  );
}
