/*
 * The only demo code that a page loads up front. It answers a click at once, and downloads the
 * player and a recording once a figure is near. Clicks wait for those in order.
 */
import type { FigureRecording } from '../../labs/host/protocol/figure.ts';
import { load } from '../ui/loading/report.ts';
import { setText } from '../ui/translation/original-text.ts';
import type * as openDemos from './open-demos.ts';

/** A control in the drawing, or one of the buttons below it. */
export interface Choice {
  readonly control?: string | undefined;
  readonly tool?: string | undefined;
}

const NEAR = '600px';
/** The page's scroll padding is the sticky header's height plus this. */
const HEADER_GAP_PX = 24;

/** One promise keeps the clicks in order. Separate imports can resolve in any order. */
let rest: Promise<typeof openDemos | undefined> | undefined;
const recordings = new Map<HTMLElement, Promise<FigureRecording>>();

function loadRest(): Promise<typeof openDemos | undefined> {
  return (rest ??= load('The figure', import('./open-demos.ts')));
}

export function prepareDemos(): void {
  const roots = [...document.querySelectorAll<HTMLElement>('[data-demo]')];
  const unpackAll = (): void => roots.forEach(unpackOutcome);
  addEventListener('beforeprint', unpackAll);
  matchMedia('print').addEventListener('change', unpackAll);
  showEmbedded(roots);

  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
        observer.unobserve(target);
        openDemo(target as HTMLElement);
      }
    },
    { rootMargin: NEAR },
  );
  for (const root of roots) {
    observer.observe(root);
    root.addEventListener('click', (event) => handleClick(root, event));
  }
}

function showEmbedded(roots: readonly HTMLElement[]): void {
  const wanted = new URLSearchParams(location.search).get('embed');
  if (!wanted?.startsWith('demo-')) return;
  const named = document.getElementById(wanted);
  const root = named?.closest<HTMLElement>('[data-demo]') ?? roots[0]!;
  root.classList.add('is-embedded');
  for (let holder = root.parentElement!; holder !== document.body; holder = holder.parentElement!)
    holder.classList.add('holds-embed');
  if (named?.dataset['panelAnchor']) root.dataset['only'] = named.dataset['panelAnchor'];
  void loadRest().then((loaded) => loaded?.reportHeight(root));
}

function handleClick(root: HTMLElement, event: Event): void {
  const button = (event.target as Element).closest<HTMLElement>('button, [data-playground]');
  if (!button || button.getAttribute('aria-disabled') === 'true') return;
  const { control, playground, share, tool } = button.dataset;
  if (share !== undefined) return void loadRest().then((loaded) => loaded?.shareDemo(root, share));
  if (playground !== undefined) {
    // The latest clicks aren't in the link yet, so figure-view.ts follows it once they are.
    if (!root.matches(':is([data-queued], [data-behind], [data-linking]):not([data-state=failed])'))
      return;
    event.preventDefault();
    return void button.toggleAttribute('data-wanted', true);
  }

  if (button.role === 'switch') button.ariaChecked = `${button.ariaChecked !== 'true'}`;
  if (root.dataset['state'] === undefined)
    setText(root.querySelector('.q-demo-clock')!, 'Loading…');
  root.toggleAttribute('data-queued', true);
  openDemo(root, { control, tool });
  if (tool === 'action') revealPicture(root);
}

/** On a phone, the button can be in view while the top of its picture isn't. */
function revealPicture(root: HTMLElement): void {
  const page = document.documentElement;
  // In a frame, this would scroll someone else's page.
  if (page.hasAttribute('data-embed')) return;
  // The sticky header covers the top of the screen.
  const covered = parseFloat(getComputedStyle(page).scrollPaddingTop) || 0;
  const stage = root.querySelector('.q-demo-stage')!;
  if (stage.getBoundingClientRect().top >= covered - HEADER_GAP_PX) return;
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  stage.scrollIntoView({ behavior: isStill ? 'instant' : 'smooth', block: 'start' });
}

function openDemo(root: HTMLElement, choice?: Choice): void {
  if (!recordings.has(root)) recordings.set(root, download(root.dataset['recording']!));
  const recording = recordings.get(root)!;
  const fail = (): void => {
    unpackOutcome(root);
    root.dataset['state'] = 'failed';
  };
  recording.catch(fail);
  // A live cluster can fail later, and so can the download of the steps' drawings.
  if (choice?.control !== undefined || root.hasAttribute('data-steps')) unpackOutcome(root);
  void loadRest().then((loaded) => (loaded ? loaded.openFigure(root, recording, choice) : fail()));
}

async function download(url: string): Promise<FigureRecording> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.url} answered with HTTP ${response.status}.`);
  return (await response.json()) as FigureRecording;
}

/** A browser doesn't build what's in a `noscript`, which saves a long page much work. */
function unpackOutcome(root: Element): void {
  const packed = root.querySelector('noscript');
  if (packed) packed.outerHTML = packed.textContent;
}
