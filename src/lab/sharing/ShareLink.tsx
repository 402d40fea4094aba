import { useSignal } from '@preact/signals';
import { CHAT_LENGTH_MAX, URL_LENGTH_MAX } from '../../../labs/host/protocol/compressed-text.ts';
import { download } from '../../ui/download.ts';
import { pageUrl } from '../../ui/embedding.ts';
import Copied from '../../ui/Copied.tsx';
import { reviewLab } from './review-lab.ts';
import { useOnChange } from './use-on-change.ts';
import type { LabSession } from '../session/lab-session.ts';
import { formatOverflow } from '../session/records/record-notes.ts';
import { copyText } from '../../ui/copy-text.ts';
import { load } from '../../ui/loading/report.ts';

const messages = {
  nothing: 'You haven’t done anything in this lab yet, so just share this page’s URL.',
  copied: 'Copied. Anyone who opens the link can review your actions before they run.',
  saved: 'This lab is too large for a link, so it was saved as a file. Load it with “Open a file”.',
  long: 'A chat may split a link this long, so send the file too. Load it with “Open a file”.',
  refused: 'Your browser blocked clipboard access. Copy the link from here:',
};

const AS_LINK = { what: 'link', action: 'Copy the link' };
const AS_FILE = { what: 'file', action: 'Download the file' };

/** Shares the lab as a link, or as a file if it's too large, and opens shared files. */
export default function ShareLink({ session }: { session: LabSession }) {
  const note = useSignal('');
  const confirmation = useSignal('');
  /** Each share clears what *Open a file* last said. */
  const shares = useSignal(0);
  const link = useSignal<string | undefined>(undefined);
  const longLink = useSignal<string | undefined>(undefined);
  useOnChange(session, () => {
    confirmation.value = '';
    longLink.value = undefined;
  });
  const share = async (): Promise<void> => {
    shares.value++;
    link.value = longLink.value = undefined;
    confirmation.value = '';
    const record = session.recordStore?.record;
    if (record === undefined) {
      note.value = messages.nothing;
      return;
    }
    note.value = '';
    const labelsOf = ({ length }: string) => (length > URL_LENGTH_MAX ? AS_FILE : AS_LINK);
    const review = { words: session.words, page: pageUrl(), runs: [record], labelsOf };
    const [reviewed] = (await reviewLab(review)) ?? [];
    if (reviewed === undefined) return;

    const text = reviewed.link;
    const overflow = formatOverflow(reviewed.inputs);
    const isFile = text.length > URL_LENGTH_MAX;
    if (!isFile && text.length > CHAT_LENGTH_MAX) longLink.value = text;
    if (isFile) {
      downloadLink(session, text);
      confirmation.value = `${messages.saved} ${overflow}`;
    } else if (await copyText(text)) {
      confirmation.value = `${messages.copied} ${overflow}`;
    } else {
      note.value = `${overflow} ${messages.refused}`;
      link.value = text;
    }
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
      {longLink.value !== undefined && (
        <button type="button" onClick={() => downloadLink(session, longLink.value!)}>
          Download it as a file
          <small>{messages.long}</small>
        </button>
      )}
      <OpenFile key={shares.value} onOpen={() => (note.value = '')} />
    </>
  );
}

function downloadLink({ words }: LabSession, link: string): void {
  const name = `${words.id.replace('/', '-')}.lab.txt`;
  download(new File([`${link}\n`], name, { type: 'text/plain' }));
}

function OpenFile({ onOpen }: { onOpen: () => void }) {
  const note = useSignal('');
  const open = async (file: File | undefined): Promise<void> => {
    if (file === undefined) return;
    const opener = await load('Part of the lab', import('./open-lab-file.ts'));
    onOpen();
    if (opener) note.value = await opener.openLabFile(file);
  };
  return (
    <>
      <label class="q-file">
        Open a file
        <small>Load a lab that was downloaded or shared as a file.</small>
        <input
          type="file"
          accept=".txt,text/plain"
          onChange={(event) => void open(event.currentTarget.files?.[0])}
        />
      </label>
      <p role="status" hidden={note.value === ''}>
        {note.value}
      </p>
    </>
  );
}
