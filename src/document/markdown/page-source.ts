/* What the pages of a Markdown lab and of a Markdown page both do with their file. */
import type { LabDocument, LabSource } from '../../../labs/host/protocol/lab-file.ts';
import { fileFromUrl } from './lab-urls.ts';
import { scrollToHeading } from './LabText.tsx';
import { readLabFile } from './read-lab-file.ts';

/** Returns a message for the reader if the file can't be read. */
export async function readSource(source: LabSource): Promise<LabDocument | string> {
  try {
    const reply = await readLabFile(source);
    if ('lab' in reply) return reply.lab;
    const { line, message, needsNewerRelease } = reply.mistake;
    if (needsNewerRelease) return `${message} Ask whoever hosts this site to upgrade it.`;
    return `Line ${line} of this lab’s file has a problem. ${message}`;
  } catch (error) {
    return (error as Error).message;
  }
}

export function showTitle(title: string): void {
  const heading = document.querySelector('h1')!;
  document.title = document.title.replace(heading.textContent, () => title);
  heading.textContent = title;
  document.querySelector('.page-title .about')?.remove();
}

/** Opens another file when the fragment names one, and keeps an anchor from replacing the file. */
export function followFragment(): void {
  const opened = location.hash;
  const file = fileFromUrl();
  addEventListener('hashchange', () => {
    if (file !== undefined && fileFromUrl() === undefined) {
      const rest = location.hash.slice(1);
      // The browser's Back button may lead to this page without a lab.
      if (rest === '') return location.reload();
      history.replaceState(null, '', /^(?:lab=|step-)/.test(rest) ? `#md=${file}&${rest}` : opened);
    }
    if (fileFromUrl() === undefined) scrollToHeading(location.hash.slice(1));
    else if (location.hash !== opened) location.reload();
  });
}
