/* A demo's link and embed code. */
import { findCredentials } from '../../labs/host/protocol/find-credentials.ts';
import { formatIframe } from '../ui/iframe-code.ts';
import { copyText } from '../ui/copy-text.ts';
import { reviewOutgoing } from '../ui/review/review-outgoing.ts';
import { writeRuleLink, type Outcome } from './rule/rule-link.ts';

/** For a page that strips the script: room for a longer sentence, or a narrower column. */
const SPARE_HEIGHT_PX = 80;

export async function shareDemo(root: HTMLElement, kind: string): Promise<void> {
  const panel = root.querySelector<HTMLElement>('.q-demo-shared')!;
  panel.hidden = true;
  const link = await linkToFigure(root, kind === 'embed');
  if ('text' in link && !(await reviewEdit(root.dataset['edit'] ?? '', kind))) return;
  const input = panel.querySelector('input')!;
  input.hidden = 'error' in link;
  panel.hidden = false;
  if ('error' in link) {
    panel.querySelector('p')!.textContent = link.error;
    return;
  }

  const text = kind === 'link' ? link.text : formatEmbed(root, link.text);
  input.value = text;
  let message = kind === 'link' ? 'Link copied.' : 'Copied. Paste it into the HTML of your page.';
  if (!(await copyText(text))) {
    message = 'Your browser blocked clipboard access. Copy it from here:';
    input.select();
  }
  panel.querySelector('p')!.textContent = message;
}

/** The edit is on the screen, so it needs a review only if it seems to hold a credential. */
function reviewEdit(text: string, kind: string): Promise<boolean> {
  const texts = findCredentials(text).length > 0 ? [{ title: 'Your edit of the rule', text }] : [];
  return kind === 'link'
    ? reviewOutgoing({ what: 'link', action: 'Copy the link', texts })
    : reviewOutgoing({ what: 'embed code', action: 'Copy the code', texts });
}

/** It carries the reader's edit of the figure's rule, if there is one. */
async function linkToFigure({ dataset, id }: HTMLElement, isEmbed: boolean): Promise<Outcome> {
  const page = location.origin + location.pathname + (isEmbed ? `?embed=${id}` : '');
  if (dataset['edit'] !== undefined) return writeRuleLink(page, id, dataset['edit']);
  return { text: isEmbed ? page : `${page}#${id}` };
}

function formatEmbed(root: HTMLElement, url: string): string {
  const script = root.querySelector<HTMLElement>('[data-embed-script]')!.dataset['embedScript'];
  const height = root.offsetHeight + SPARE_HEIGHT_PX;
  const frame = formatIframe(url, root.getAttribute('aria-label')!, height);
  return `${frame}<script src="${location.origin}${script}" async></script>`;
}
