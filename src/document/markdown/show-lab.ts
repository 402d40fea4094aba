/* Puts a Markdown lab on a page that has `lab: 'markdown'`: its text, and the lab beside it. */
import { signal } from '@preact/signals';
import { h, render, type ComponentChild } from 'preact';
import { encodeLabFile } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import { setDocumentSteps } from '../../chapter/frame/frame.ts';
import { findCreatedWorkloads } from '../../chapter/names/find-names.ts';
import { pageNames } from '../../chapter/names/show-names.ts';
import { embedding } from '../../ui/embedding.ts';
import { prepareLab } from '../../lab/loader.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import type { WorkspaceProps } from '../../lab/workspace/Workspace.tsx';
import { linkToLab } from './lab-urls.ts';
import LabText from './LabText.tsx';
import { FROM_LINK } from './LinkNote.tsx';
import { outlineSections } from './outline-sections.ts';
import type { PublishedLab } from './published-lab.ts';
import { saveFile } from './saved-files.ts';
import { findSiteLinks } from './site-links.ts';
import { isStatusCovered } from '../picture/status-cover.ts';
import { markSavedCommands } from '../run/mark-saved-commands.ts';

export interface ShowOptions {
  /** Shown above the text. */
  readonly note?: ComponentChild;
  readonly published?: PublishedLab;
  /** Part of an on-call check. It isn't listed among the saved labs, where it would have hints. */
  readonly isTicket?: boolean;
  readonly onOpen?: (session: LabSession) => void;
}

/** Can be called only once for each page load, since a lab can't be taken off a page again. */
export async function showLab(
  lab: LabDocument,
  container: HTMLElement,
  { isTicket, note, onOpen, published }: ShowOptions = {},
): Promise<void> {
  const { body, debrief, file, source } = lab;
  const words = { ...lab.words, ...(published && { progressId: published.id }) };
  // pageUrl and writeLink read these, so that whatever the reader shares includes the file.
  const { dataset } = document.documentElement;
  dataset['labFile'] = await encodeLabFile(source);
  if (!published) dataset['labLink'] = await linkToLab(source);

  const isStatusHidden = file.isIncident || published?.isStatusHidden;
  isStatusCovered.value = Boolean(isStatusHidden);
  const workloads = findCreatedWorkloads(source.text);
  const vocabulary = isStatusHidden
    ? undefined
    : { isEtcdOnly: words.profile === 'etcd', workloads };
  pageNames.vocabulary = vocabulary;

  const urls = await findSiteLinks(lab, published?.urls);
  const isDone = signal(false);
  const Text = (): ComponentChild => [
    note,
    h(LabText, {
      nodes: isDone.value ? [...body, ...debrief] : body,
      urls,
      vocabulary,
    }),
  ];
  render(h(Text, null), container);

  const root = document.querySelector<HTMLElement>('[data-markdown]')!;
  Object.assign(root.dataset, { lesson: words.id, profile: words.profile });
  root.querySelector('h2')!.textContent = words.title;
  // Without the text, a section that's only read would be an empty step.
  setDocumentSteps(outlineSections(embedding() === 'lab' ? [] : body, words), true);
  prepareLab(root, async (place, host) => {
    // The terminal is the largest download, so it starts now.
    void import('../../lab/terminal/screen.ts').catch(() => undefined);
    const [{ mountLab }, { createDocumentWorkspace }, incident] = await Promise.all([
      import('../../lab/mount-lab.ts'),
      import('../document-workspace.ts'),
      isStatusHidden ? import('./IncidentView.tsx') : undefined,
    ]);
    const createView = (props: WorkspaceProps): ComponentChild =>
      createDocumentWorkspace(props, incident?.default);
    const session = mountLab(place, host, words, createView, file);
    if (!isTicket) keepFile(session, lab, published);
    session.steps.subscribe((steps) => {
      isDone.value = steps.length > 0 && steps.every(({ state }) => state === 'passed');
    });
    // `?embed=lab` hides the text, and with it the note that says where the lab came from.
    if (!published && embedding() === 'lab') session.recordStore!.note.value ||= FROM_LINK;
    onOpen?.(session);
    return session;
  });
  markSavedCommands(root);
}

/** Stores a copy of the file as soon as the reader has done something in the lab. */
function keepFile(
  { recordStore }: LabSession,
  { source, words }: LabDocument,
  published: PublishedLab | undefined,
): void {
  let isKept = false;
  recordStore?.inputs.subscribe((inputs) => {
    if (isKept || inputs.every(({ input }) => input.type === 'resize')) return;
    isKept = true;
    const about = { title: words.title, usedAt: Date.now() };
    saveFile(words.id, { ...source, ...about, ...(published && { published: published.id }) });
  });
}
