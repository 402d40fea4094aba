/* A demo's link and embed code. */
import { formatIframe } from '../ui/iframe-code.ts';
import { copyText } from '../ui/copy-text.ts';

/** For a page that strips the script: room for a longer sentence, or a narrower column. */
const SPARE_HEIGHT_PX = 80;

export async function shareDemo(root: HTMLElement, kind: string): Promise<void> {
  const panel = root.querySelector<HTMLElement>('.q-demo-shared')!;
  panel.hidden = true;
  const page = location.origin + location.pathname;
  const text = kind === 'link' ? `${page}#${root.id}` : formatEmbed(root, page);
  const input = panel.querySelector('input')!;
  input.value = text;
  panel.hidden = false;
  let message = kind === 'link' ? 'Link copied.' : 'Copied. Paste it into the HTML of your page.';
  if (!(await copyText(text))) {
    message = 'Your browser blocked clipboard access. Copy it from here:';
    input.select();
  }
  panel.querySelector('p')!.textContent = message;
}

function formatEmbed(root: HTMLElement, page: string): string {
  const script = root.querySelector<HTMLElement>('[data-embed-script]')!.dataset['embedScript'];
  const height = root.offsetHeight + SPARE_HEIGHT_PX;
  const frame = formatIframe(`${page}?embed=${root.id}`, root.getAttribute('aria-label')!, height);
  return `${frame}<script src="${location.origin}${script}" async></script>`;
}
