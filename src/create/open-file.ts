import { legacyHookDecode } from '#encoding';
import type { LabSource } from '../../labs/host/protocol/lab-file.ts';
import { readLabFile } from '../document/markdown/read-lab-file.ts';
import { FILE_BYTES_MAX } from '../lab/sharing/make-lab/file-size.ts';

const PROGRESS_FILE = /^\s*\{[^]*"type"\s*:\s*"quorate-progress"/;
/** A progress file can be larger than any lab, and names its type at the top. */
const START_BYTES = 1_000;

/** Returns a message if the file can't be edited. One that merely has a mistake can. */
export async function openFile(file: File): Promise<LabSource | string> {
  const name = file.name.replace(/\.[^.]*$/, '');
  try {
    const start = new Uint8Array(await file.slice(0, START_BYTES).arrayBuffer());
    if (PROGRESS_FILE.test(legacyHookDecode(start))) {
      return `${file.name} is a progress file. To see how your team is doing, open your path’s link and drop it there. To import it, go to “Your progress”.`;
    }
    if (file.size > FILE_BYTES_MAX) {
      return `${file.name} is over ${FILE_BYTES_MAX / 1_000} kB. Split it into labs.`;
    }

    const bytes = new Uint8Array(await file.arrayBuffer());
    const reply = await readLabFile({ name, bytes });
    if ('lab' in reply) return reply.lab.source;
    const text = legacyHookDecode(bytes);
    return text.includes('\0') ? `${file.name} isn’t a text file.` : { name, text };
  } catch {
    return `${file.name} couldn’t be read. Choose one Markdown file.`;
  }
}
