/* The notice that appears on any page when the browser refuses to store the reader's work. */
import { unsavedValues, type UnsavedWork } from '../../storage/stored.ts';
import { linkTo } from '../../link-to.ts';
import { exportFile } from './transfer.ts';
import { download, mayBlockDownloads } from '../../ui/download.ts';
import { announce } from '../../ui/announce.ts';
import { LeaveGuard } from './leave-guard.ts';
import { resumeSaving, retryUnsaved } from './resume-saving.ts';
// Import the CSS inline, or Astro would add it to the stylesheet of every page.
import styles from './storage-notice.css?inline';

const MARKUP = `
  <p role="alert">
    <strong>Your work isn’t being saved.</strong> Browser storage is full or blocked. Saving
    resumes once there’s room, so export your work if you leave before then.
    <a href="${linkTo('/progress/#browser-storage')}" target="_blank">How to fix this</a>
  </p>
  <p data-separate hidden>
    The progress file doesn’t include your lab. They’re separate downloads, so get both.
  </p>
  <div></div>
  <p role="status"></p>`;

const offers = new Map<string, UnsavedWork>();
const guard = new LeaveGuard();
let notice: HTMLElement | undefined;

export function showStorageNotice(work?: UnsavedWork): void {
  notice ??= createNotice();
  guard.markRefused(work);
  if (work !== undefined && !offers.has(work.label)) {
    const button = createWorkButton(work.label);
    button.dataset['work'] = '';
    notice.querySelector('button:last-child')!.before(button);
    notice.querySelector<HTMLElement>('[data-separate]')!.hidden = false;
  }
  if (work !== undefined) offers.set(work.label, work);
  // Clear the download status, because an earlier download doesn't include this change.
  showStatus('');
  notice.togglePopover(true);
  resumeSaving(work, hideNotice);
}

function hideNotice(): void {
  offers.clear();
  for (const button of notice!.querySelectorAll('[data-work]')) button.remove();
  notice!.querySelector<HTMLElement>('[data-separate]')!.hidden = true;
  notice!.togglePopover(false);
  announce('Your work is being saved again.', 'reply');
}

function createNotice(): HTMLElement {
  const element = document.createElement('section');
  element.className = 'q-notice q-storage-notice';
  element.setAttribute('aria-label', 'Browser storage');
  // A popover is in the browser's top layer, so the notice shows above a full-window lab.
  element.popover = 'manual';
  element.innerHTML = MARKUP;
  element.querySelector('div')!.append(
    createButton('Export progress', exportProgress),
    createButton('Close', () => element.hidePopover()),
  );
  const style = document.createElement('style');
  style.textContent = styles;
  document.body.append(style, element);
  // Once another tab has stored a key, this tab's older copy must not overwrite it.
  addEventListener('storage', ({ key, newValue }) => {
    if (key !== null && newValue !== null) unsavedValues.delete(key);
  });
  addEventListener('beforeunload', (event) => {
    retryUnsaved();
    if (guard.wouldLoseWork) event.preventDefault();
  });
  return element;
}

async function exportProgress(): Promise<void> {
  const outcome = await exportFile(linkTo('/').slice(0, -1));
  if (outcome === undefined) return;
  const { kind, text } = outcome;
  if (kind !== 'error' && !mayBlockDownloads()) guard.markExported();
  showStatus(text);
}

function createWorkButton(label: string): HTMLButtonElement {
  return createButton(label, async () => {
    const work = offers.get(label)!;
    const { advice, getFiles } = work;
    const files = await getFiles();
    if (files === undefined) return;
    for (const file of files) download(file);
    if (!mayBlockDownloads()) guard.markExported(work);
    const names = files.map(({ name }) => name).join(', ');
    showStatus(
      files.length > 0 ? `Downloaded ${names}. ${advice}` : 'There’s nothing to download.',
    );
  });
}

function createButton(label: string, onClick: () => unknown): HTMLButtonElement {
  const button = document.createElement('button');
  button.type = 'button';
  button.textContent = label;
  button.addEventListener('click', onClick);
  return button;
}

function showStatus(text: string): void {
  notice!.querySelector('[role=status]')!.textContent = text;
}
