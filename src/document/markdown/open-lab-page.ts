/* Finds the Markdown file for a page, in its link or in the page itself, and shows it as a lab. */
import { h, render } from 'preact';
import { decodeLabFileLink } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import { findPart } from '../../chapter/frame/draw-frame.ts';
import { linkTo } from '../../link-to.ts';
import { saveVersionSteps } from '../../progress/linked-versions.ts';
import { onProgress, readProgress } from '../../progress/passed-steps.ts';
import { saveSteps } from '../../progress/save-steps.ts';
import { endTrial } from './trials.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { fileFromUrl } from './lab-urls.ts';
import { scrollToHeading } from './LabText.tsx';
import LinkNote from './LinkNote.tsx';
import NoLab from './NoLab.tsx';
import { readPublishedLab } from './published-lab.ts';
import { followFragment, readSource, showTitle } from './page-source.ts';
import { keepReadingPosition } from './reading-position.ts';
import { listSavedFiles, listVersions } from './saved-files.ts';
import { showLab } from './show-lab.ts';
import UpdateNote from './UpdateNote.tsx';
import { load } from '../../ui/loading/report.ts';
import { openSheet } from '../../ui/sheet.ts';

export async function openLabPage(container: HTMLElement): Promise<void> {
  followFragment();
  // The link is on the page before the file has been read. The lab opens if it finds its sheet.
  findPart('open').addEventListener('click', (event) => openSheet() && event.preventDefault());
  const encoded = fileFromUrl();
  const own = readPublishedLab();
  const source = encoded === undefined ? own : await decodeLabFileLink(encoded);
  const lab = typeof source === 'object' ? await readSource(source) : source;
  if (typeof lab === 'object' && !lab.isLab && !hasRun(lab)) {
    return location.replace(linkTo('/page/') + location.search + location.hash);
  }
  container.replaceChildren();
  if (typeof lab !== 'object') {
    document.documentElement.dataset['noLab'] = '';
    const readable = typeof source === 'object' ? source : undefined;
    return render(h(NoLab, { problem: lab, source: readable }), container);
  }
  // A link may carry a file from before an edit. It's trusted only if this page once showed it.
  const current = encoded === undefined ? lab : own && (await readSource(own));
  const isCurrent = typeof current === 'object' && current.file.id === lab.file.id;
  const isEarlier = !isCurrent && listVersions(own?.id).some(([id]) => id === lab.words.id);
  const published = isCurrent || isEarlier ? own : undefined;
  // Only today's text has been tested.
  if (!isCurrent) document.querySelector('[data-tested]')?.remove();
  if (!published) showTitle(lab.words.title);
  if (!published?.id.startsWith('rehearse/')) nameFrame(lab.words.title, published !== undefined);
  const check = new URLSearchParams(location.search).get('check');
  if (check !== null && published && lab.file.isIncident) {
    const onCall = await load('The on-call check', import('./on-call.ts'));
    return onCall?.showTicket(check, published, container);
  }
  const note = published
    ? h(UpdateNote, { lab, id: published.id, isEarlier })
    : h(LinkNote, { lab });
  endTrial(lab.words.id);
  if (!published) onProgress(() => saveVersionSteps(lab));
  const onOpen = (session: LabSession): void => {
    if (isEarlier && typeof current === 'object') creditOnFinish(session, current, own!.id);
  };
  await showLab(lab, container, { note, onOpen, ...(published && { published }) });
  if (!keepReadingPosition() && encoded === undefined) scrollToHeading(location.hash.slice(1));
}

/** A reader may have used the cluster beside a page of text, and saved or shared that run. */
function hasRun({ words }: LabDocument): boolean {
  return location.hash.includes('&lab=') || listSavedFiles().some(([id]) => id === words.id);
}

/** Finishing an earlier version finishes the lab, even if its steps have changed since. */
function creditOnFinish(session: LabSession, { words }: LabDocument, progressId: string): void {
  const all = words.steps.map(({ id }) => id);
  session.steps.subscribe((steps) => {
    const isFinished = steps.length > 0 && steps.every(({ state }) => state === 'passed');
    // A shared lab may have been finished by someone else.
    const isOwnWork =
      !session.recordStore?.isFromLink ||
      steps.every(({ id }) => readProgress(progressId).includes(id));
    if (isFinished && isOwnWork) saveSteps({ ...words, progressId }, all);
  });
}

/** A team's lab is published as a copy of the page that opens links. */
function nameFrame(title: string, isFromTeam: boolean): void {
  const section = findPart('section');
  section.textContent = isFromTeam ? section.dataset['teamLabel']! : 'Markdown lab';
  findPart('name').textContent = title;
}
