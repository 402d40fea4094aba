import { encodeLabFile } from '../../../../labs/host/protocol/lab-file-link.ts';
import { download } from '../../../ui/download.ts';
import { linkTo } from '../../../link-to.ts';
import { reviewOutgoing } from '../../../ui/review/review-outgoing.ts';
import type { LabSession } from '../../session/lab-session.ts';
import { FILE_BYTES_MAX } from './file-size.ts';
import { writeLabFromRecord } from './lab-from-record.ts';

/** Opens a playground's history as a draft at /create/. Returns a message for the reader, or ''. */
export async function makeLab({
  clock,
  recordStore,
  terminals,
  words,
}: LabSession): Promise<string> {
  const inputs = recordStore?.inputs.value ?? [];
  const text = writeLabFromRecord({
    cluster: words.id.split('/')[1]!,
    hosts: terminals.value,
    inputs,
    nowUs: clock.value.nowUs,
  });
  const file = new File([text], 'lab.md');
  if (file.size > FILE_BYTES_MAX) {
    const texts = [{ title: '`lab.md`', text }];
    if (!(await reviewOutgoing({ what: 'file', action: 'Download the file', texts }))) return '';
    download(file);
    return `The lab is over ${FILE_BYTES_MAX / 1_000} kB, so it was downloaded for you to shorten.`;
  }
  // This only opens the editor, whose Share has a review of its own.
  const url = `${linkTo('/create/')}#md=${await encodeLabFile({ name: '', text })}`;
  if (window === top) location.assign(url);
  else open(url, '_blank', 'noopener');
  return '';
}
