/* Finds the Markdown file for a page, in its link or in the page itself, and shows it as a lab. */
import { h, render } from 'preact';
import { decodeLabFileLink } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument, LabSource } from '../../../labs/host/protocol/lab-file.ts';
import { findPart } from '../../chapter/frame/draw-frame.ts';
import { saveSteps } from '../../progress/save-steps.ts';
import { endTrial } from './trials.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { fileFromUrl } from './lab-urls.ts';
import { scrollToHeading } from './LabText.tsx';
import LinkNote from './LinkNote.tsx';
import NoLab from './NoLab.tsx';
import { readPublishedLab } from './published-lab.ts';
import { readLabFile } from './read-lab-file.ts';
import { keepReadingPosition } from './reading-position.ts';
import { listVersions } from './saved-files.ts';
import { showLab } from './show-lab.ts';
import UpdateNote from './UpdateNote.tsx';
import { openSheet } from '../../ui/sheet.ts';

export async function openLabPage(container: HTMLElement): Promise<void> {
  followFragment();
  // The link is on the page before the file has been read. The lab opens if it finds its sheet.
  findPart('open').addEventListener('click', (event) => openSheet() && event.preventDefault());
  const encoded = fileFromUrl();
  const own = readPublishedLab();
  const source = encoded === undefined ? own : await decodeLabFileLink(encoded);
  const lab = typeof source === 'object' ? await read(source) : source;
  container.replaceChildren();
  if (typeof lab !== 'object') {
    document.documentElement.dataset['noLab'] = '';
    const readable = typeof source === 'object' ? source : undefined;
    return render(h(NoLab, { problem: lab, source: readable }), container);
  }
  // A link may carry a file from before an edit. It's trusted only if this page once showed it.
  const current = encoded === undefined ? lab : own && (await read(own));
  const isCurrent = typeof current === 'object' && current.file.id === lab.file.id;
  const isEarlier = !isCurrent && listVersions(own?.id).some(([id]) => id === lab.words.id);
  const published = isCurrent || isEarlier ? own : undefined;
  // Only today's text has been tested.
  if (!isCurrent) document.querySelector('[data-tested]')?.remove();
  if (!published) showTitle(lab.words.title);
  if (!published?.id.startsWith('rehearse/')) nameFrame(lab.words.title, published !== undefined);
  const note = published
    ? h(UpdateNote, { lab, id: published.id, isEarlier })
    : h(LinkNote, { lab });
  endTrial(lab.words.id);
  const onOpen = (session: LabSession): void => {
    if (isEarlier && typeof current === 'object') creditOnFinish(session, current, own!.id);
  };
  await showLab(lab, container, { note, onOpen, ...(published && { published }) });
  if (!keepReadingPosition() && encoded === undefined) scrollToHeading(location.hash.slice(1));
}

/** Returns a message for the reader if the file can't be read. */
async function read(source: LabSource): Promise<LabDocument | string> {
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

/** Finishing an earlier version finishes the lab, even if its steps have changed since. */
function creditOnFinish(session: LabSession, { words }: LabDocument, progressId: string): void {
  const all = words.steps.map(({ id }) => id);
  session.steps.subscribe((steps) => {
    const isFinished = steps.length > 0 && steps.every(({ state }) => state === 'passed');
    if (isFinished) saveSteps({ ...words, progressId }, all);
  });
}

function showTitle(title: string): void {
  const heading = document.querySelector('h1')!;
  document.title = document.title.replace(heading.textContent, () => title);
  heading.textContent = title;
  document.querySelector('.page-title .about')?.remove();
}

/** A team's lab is published as a copy of the page that opens links. */
function nameFrame(title: string, isFromTeam: boolean): void {
  const section = findPart('section');
  section.textContent = isFromTeam ? section.dataset['teamLabel']! : 'Markdown lab';
  findPart('name').textContent = title;
}

/** Opens another lab when the fragment names one, and keeps an anchor from replacing the file. */
function followFragment(): void {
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
