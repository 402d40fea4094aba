/*
 * The only demo code that a page loads up front. It answers a click at once, and downloads the
 * player and a recording once a figure is near. Clicks wait for those in order.
 */
import type { FigureRecording } from '../../labs/host/protocol/figure.ts';
import { load, loading } from '../ui/loading/report.ts';
import { setText } from '../ui/translation/original-text.ts';
import { scrollToLinkedEdit } from './linked-edit.ts';
import { forgetPlayer, loadPlayer } from './load-player.ts';
import { followMovedDemo } from './moved-demos.ts';
import type { PageFigures } from './play/figures.ts';
import { reportFailure, withdrawFailure } from './report-failure.ts';
import { showEmbedded } from './show-embedded.ts';

/** A control in the drawing, or one of the buttons below it. */
export interface Choice {
  readonly control?: string | undefined;
  readonly tool?: string | undefined;
  /** For `jump`, an index into the experiment. */
  readonly move?: string | undefined;
}

const NEAR = '600px';
/** The page's scroll padding is the sticky header's height plus this. */
const HEADER_GAP_PX = 24;

const recordings = new Map<HTMLElement, Promise<FigureRecording>>();
/** It's kept here, because a retry can load a second instance of the player's modules. */
const figures: PageFigures = { players: new Map(), isPaused: false, isSlow: false };

export function prepareDemos(): void {
  // The player imports from this script, so a retry runs it again: see load-player.ts.
  if (document.documentElement.hasAttribute('data-has-demos')) return;
  document.documentElement.toggleAttribute('data-has-demos', true);

  const roots = [...document.querySelectorAll<HTMLElement>('[data-demo]')];
  const unpackAll = (): void => roots.forEach(unpackOutcome);
  addEventListener('beforeprint', unpackAll);
  matchMedia('print').addEventListener('change', unpackAll);
  followMovedDemo();
  showEmbedded(roots);
  scrollToLinkedEdit();
  addEventListener('hashchange', scrollToLinkedEdit);

  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target } of entries.filter(({ isIntersecting }) => isIntersecting)) {
        observer.unobserve(target);
        openDemo(target as HTMLElement);
      }
    },
    { rootMargin: NEAR },
  );
  // A chapter shows one page at a time, and only the figure's page needs the whole screen.
  const sizes = new ResizeObserver(() => {
    const areHidden = roots.every((root) => root.offsetHeight === 0);
    document.documentElement.toggleAttribute('data-demos-hidden', areHidden);
  });
  for (const root of roots) {
    sizes.observe(root);
    observer.observe(root);
    root.addEventListener('click', (event) => handleClick(root, event));
  }
}

function handleClick(root: HTMLElement, event: Event): void {
  const button = (event.target as Element).closest<HTMLElement>('button, [data-playground]');
  if (!button || button.getAttribute('aria-disabled') === 'true') return;
  const { control, move, playground, share, tool } = button.dataset;
  if (tool === 'retry') return retryFailed();
  if (share !== undefined)
    return void load('The figure', loadPlayer()).then((player) => player?.shareDemo(root, share));
  if (playground !== undefined) {
    // The latest clicks aren't in the link yet, so figure-view.ts follows it once they are.
    if (!root.matches('[data-queued], [data-behind], [data-linking]')) return;
    event.preventDefault();
    return void button.toggleAttribute('data-wanted', true);
  }

  if (root.dataset['state'] === undefined) showEarlyPress(root, button);
  root.toggleAttribute('data-queued', true);
  openDemo(root, { control, move, tool });
  if (tool === 'action' || tool === 'jump') revealPicture(root);
}

/** Stands in for figure-view.ts until the player has loaded. */
function showEarlyPress(root: HTMLElement, button: HTMLElement): void {
  setText(root.querySelector('.q-demo-clock')!, 'Loading…');
  if (button.matches('[data-control], [data-tool=action], [data-tool=jump]'))
    root.toggleAttribute('data-behind', true);
  if (button.role !== 'switch') return;
  // The first press keeps the position that the drawing has.
  button.dataset['pressed'] ??= button.ariaChecked!;
  button.ariaChecked = `${button.ariaChecked !== 'true'}`;
}

/** A failed download loses the presses that waited for it. */
function undoEarlyPresses(root: HTMLElement): void {
  root.removeAttribute('data-behind');
  root.removeAttribute('data-queued');
  root.querySelector('[data-wanted]')?.removeAttribute('data-wanted');
  for (const button of root.querySelectorAll<HTMLElement>('[data-pressed]')) {
    button.ariaChecked = button.dataset['pressed']!;
    button.removeAttribute('data-pressed');
  }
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
  Promise.all([loadPlayer(), recordings.get(root)!])
    .then(([player, recording]) =>
      player.openFigure(figures, root, recording, choice).catch((error: unknown) => {
        forgetPlayer();
        throw error;
      }),
    )
    .finally(loading()?.expect('The figure'))
    .catch((error: unknown) => showFailure(root, error));
}

function showFailure(root: HTMLElement, error: unknown): void {
  if (root.dataset['state'] === 'failed') return;
  recordings.delete(root);
  unpackOutcome(root);
  root.dataset['state'] = 'failed';
  undoEarlyPresses(root);
  reportFailure('The figure', error, root.dataset['recording']!, retryFailed);
}

function retryFailed(): void {
  withdrawFailure();
  for (const root of document.querySelectorAll<HTMLElement>('[data-demo][data-state=failed]')) {
    const hadFocus = root.contains(document.activeElement);
    root.removeAttribute('data-state');
    setText(root.querySelector('.q-demo-clock')!, 'Loading…');
    if (hadFocus) root.querySelector<HTMLElement>('[data-tool=action]')!.focus();
    openDemo(root);
  }
}

async function download(url: string): Promise<FigureRecording> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${response.url} answered with HTTP ${response.status}.`);
  return (await response.json()) as FigureRecording;
}

/** A browser doesn't build what's in a `noscript`, which saves a long page much work. */
function unpackOutcome(root: Element): void {
  for (const packed of root.querySelectorAll('noscript')) packed.outerHTML = packed.textContent;
}
