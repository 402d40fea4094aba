/* Connects the footer's elements to the offline control. */
import { linkTo } from '../link-to.ts';
import { setText } from '../ui/translation/original-text.ts';
import { OfflineControl, type OfflineView } from './offline-control.ts';

const footer = document.querySelector('q-offline')!;
const [retry, toggle] = footer.querySelectorAll('button');
const labels = {
  measure: toggle!.textContent,
  save: 'Download it',
  cancel: 'Cancel',
  remove: 'Remove offline copy',
};

function show({ status, action, canRetry, isOffline }: OfflineView): void {
  // Saving reports after every file, and a screen reader speaks each write.
  setText(footer.querySelector('[role=status]')!, status);
  setText(toggle!, labels[action]);
  toggle!.value = action;
  if (!canRetry && document.activeElement === retry) toggle!.focus();
  retry!.hidden = !canRetry;
  // On the 404 page, explain that the page may only be missing from the offline copy.
  if (isOffline) document.querySelector('.without-network')?.removeAttribute('hidden');
}

export const control = new OfflineControl(location.origin + linkTo('/'), show, (question) =>
  confirm(question),
);

addEventListener('online', () => void control.update());
addEventListener('focus', () => void control.refresh());
document.addEventListener('visibilitychange', () => void control.refresh());
