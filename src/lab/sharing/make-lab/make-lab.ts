import { encodeLabFile } from '../../../../labs/host/protocol/lab-file-link.ts';
import { download } from '../../../ui/download.ts';
import { linkTo } from '../../../link-to.ts';
import { confirmSharing } from '../confirm-sharing.ts';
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
  if (!(await confirmSharing(inputs, 'new lab'))) return '';
  const text = writeLabFromRecord({
    cluster: words.id.split('/')[1]!,
    hosts: terminals.value,
    inputs,
    nowUs: clock.value.nowUs,
  });
  const file = new File([text], 'lab.md');
  if (file.size > FILE_BYTES_MAX) {
    download(file);
    return `The lab is over ${FILE_BYTES_MAX / 1_000} kB, so it was downloaded for you to shorten.`;
  }
  const url = `${linkTo('/create/')}#md=${await encodeLabFile({ name: '', text })}`;
  if (window === top) location.assign(url);
  else open(url, '_blank', 'noopener');
  return '';
}
