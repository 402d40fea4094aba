/* Keeps the reader's progress on a path up to date, and connects its controls. */
import { linkTo } from '../../link-to.ts';
import { writeStoredJson } from '../../storage/stored.ts';
import { acceptFileDrops } from '../../ui/file-drop.ts';
import { load } from '../../ui/loading/report.ts';
import {
  announceProgress,
  CHECKED_OFF,
  onProgress,
  readProgress,
  STEPS_PREFIX,
} from '../passed-steps.ts';
import { ownProgress } from '../progress-source.ts';
import { describeProgress, readStatus, type PathItem } from './path-item.ts';

/** @param root Holds the markup of PathParts.tsx. */
export function showPath(root: HTMLElement): void {
  const find = <T extends HTMLElement>(selector: string): T => root.querySelector<T>(selector)!;
  const rows = [...root.querySelectorAll<HTMLElement>('[data-path-item]')];
  const items = rows.map((row) => JSON.parse(row.dataset['pathItem']!) as PathItem);

  const update = (): void => {
    const done = rows.map((row, at) => showItem(row, items[at]!));
    const next = done.indexOf(false);
    for (const [at, row] of rows.entries()) row.ariaCurrent = at === next ? 'step' : null;
    find('[data-path-progress]').textContent = describeProgress(items, ownProgress);
    find<HTMLProgressElement>('progress').value = done.filter(Boolean).length;
    find('[data-path-next]').hidden = next === -1;
    if (next !== -1) pointAt(find('[data-path-next] a'), items[next]!);
  };
  update();
  onProgress(update);

  for (const [at, row] of rows.entries()) {
    const box = findCheckbox(row);
    box?.addEventListener('change', () => checkOff(items[at]!, box.checked));
  }
  connectExport(find('[data-path-export]'), find('[data-path-exported]'));
  connectReport(find('[data-path-team]'), items);
}

function findCheckbox(row: HTMLElement): HTMLInputElement | null {
  return row.querySelector(':scope > .q-path-status input');
}

/** @returns Whether it's done. */
function showItem(row: HTMLElement, item: PathItem): boolean {
  const { isDone, remarks } = readStatus(item, ownProgress);
  row.toggleAttribute('data-done', isDone);
  const box = findCheckbox(row);
  if (box) box.checked = isDone;
  const spans = remarks.map((remark) => {
    const span = document.createElement('span');
    span.textContent = remark.text;
    span.classList.toggle('is-done', remark.isDone);
    return span;
  });
  row.querySelector('[data-path-remarks]')?.replaceChildren(...spans);
  return isDone;
}

function pointAt(link: HTMLAnchorElement, { href, title }: PathItem): void {
  link.href = href;
  link.textContent = title;
  // The reader has to come back from another site to check it off.
  const isElsewhere = link.origin !== location.origin;
  link.target = isElsewhere ? '_blank' : '';
  link.rel = isElsewhere ? 'external nofollow noopener noreferrer' : '';
}

function checkOff({ key }: PathItem, isDone: boolean): void {
  const others = readProgress(CHECKED_OFF).filter((known) => known !== key);
  writeStoredJson(STEPS_PREFIX + CHECKED_OFF, isDone ? [...others, key] : others);
  announceProgress();
}

function connectExport(form: HTMLFormElement, status: HTMLElement): void {
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const name = String(new FormData(form).get('name')).trim();
    const transfer = await load('The export', import('../file/transfer.ts'));
    const outcome = await transfer?.exportFile(linkTo('/').slice(0, -1), name);
    status.textContent = outcome?.text ?? '';
  });
}

function connectReport(fold: HTMLDetailsElement, items: readonly PathItem[]): void {
  const picker = fold.querySelector('input')!;
  const add = async (files: readonly File[]): Promise<void> => {
    fold.open = true;
    const report = await load('The team’s progress', import('./TeamReport.tsx'));
    const place = fold.querySelector<HTMLElement>('[data-path-report]')!;
    await report?.addToReport(place, items, files);
    place.scrollIntoView({ block: 'nearest' });
  };
  picker.addEventListener('change', async () => {
    await add([...picker.files!]);
    picker.value = '';
  });
  acceptFileDrops(document.body, (files) => void add(files));
}
