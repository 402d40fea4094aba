import { legacyHookDecode } from '#encoding';
import type { LabSource } from '../../labs/host/protocol/lab-file.ts';
import { readLabFile } from '../document/markdown/read-lab-file.ts';
import { FILE_BYTES_MAX } from '../lab/sharing/make-lab/file-size.ts';

/** Returns a message if the file can't be edited. One that merely has a mistake can. */
export async function openFile(file: File): Promise<LabSource | string> {
  if (file.size > FILE_BYTES_MAX) {
    return `${file.name} is over ${FILE_BYTES_MAX / 1_000} kB. Split it into labs.`;
  }
  const name = file.name.replace(/\.[^.]*$/, '');
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const reply = await readLabFile({ name, bytes });
    if ('lab' in reply) return reply.lab.source;
    const text = legacyHookDecode(bytes);
    return text.includes('\0') ? `${file.name} isn’t a text file.` : { name, text };
  } catch {
    return `${file.name} couldn’t be read. Choose one Markdown file.`;
  }
}
