/* Leads from a page back to the path that the reader came from. A lab's frame does that itself. */
import { BACK_TO_PATH, findCurrentPath } from './current-path.ts';

export function showWayBack(): void {
  const path = findCurrentPath();
  if (path === undefined) return;

  const createLink = (): HTMLElement => {
    const paragraph = document.createElement('p');
    paragraph.className = 'q-way-back print:hidden';
    const link = paragraph.appendChild(document.createElement('a'));
    link.href = path.url;
    link.textContent = `${BACK_TO_PATH}: ${path.title}`;
    return paragraph;
  };
  document.querySelector('.page-title')?.append(createLink());
  // The course's next page may not be the path's.
  const footer = document.querySelector('footer.foot');
  footer?.querySelector('.pagination-links')?.remove();
  footer?.prepend(createLink());
}
