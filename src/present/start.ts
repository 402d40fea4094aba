/* Replaces the page with its presentation. present.ts loads this. */
import { signal } from '@preact/signals';
import { h, render } from 'preact';
import { layOut } from './caption.ts';
import { captionOf } from './captions.ts';
import type { Deck } from './deck.ts';
import Foot from './Foot.tsx';
import { listenForKeys } from './keys.ts';
import { exitUrl, keepCluster, keepPlace, setFullScreen } from './leave.ts';
import type { PresentedLab } from './open-lab.ts';
import { Presentation } from './presentation.ts';
// Astro would add a plain import of these to every page.
import styles from './present.css?inline';
import stageStyles from './present-stage.css?inline';
import { scaleFor } from './scale.ts';
import { loading } from '../ui/loading/report.ts';

const title = document.querySelector('h1')!.textContent;
const labRoot = document.querySelector<HTMLElement>('#lab .q-lab');
const isChapter = document.querySelector('.q-stepper') !== null;
const isPlayground = labRoot !== null && !isChapter;
const root = document.body.appendChild(document.createElement('main'));
const [caption, stage, foot] = ['caption', 'stage', 'foot'].map((name) =>
  root.appendChild(
    Object.assign(document.createElement('div'), { className: `q-present-${name}` }),
  ),
) as [HTMLDivElement, HTMLDivElement, HTMLDivElement];
/** The lab keeps running in its own place, while a figure is shown in this one. */
const figurePlace = document.createElement('div');
const isTerminalOpen = signal(false);
let lab: PresentedLab | undefined;
let presentation: Presentation | undefined;
let endPresentation: (() => void) | undefined;

function go(direction: 'forward' | 'back'): void {
  isTerminalOpen.value = false;
  lab?.closePanels();
  document.querySelector<HTMLDialogElement>('dialog:modal')?.close();
  // Keys that are pressed while the lab loads take effect in order.
  void started.then(() => presentation?.[direction]());
}

/** Each press closes one thing, and the last leaves. */
function escape(): void {
  const fold = document.activeElement?.closest('details[open]');
  if (fold) return fold.removeAttribute('open');
  if (lab?.closePanels()) return;
  if (isTerminalOpen.value) isTerminalOpen.value = false;
  else if (document.fullscreenElement) setFullScreen(false);
  else location.assign(exitUrl());
}

function drawFoot(): void {
  render(h(Foot, { go, presentation, title, ...(labRoot && { isTerminalOpen }) }), foot);
}

function fit(): void {
  const scale = scaleFor(innerWidth, innerHeight);
  document.documentElement.style.setProperty('--q-lab-scale', String(scale));
  presentation?.refit();
}

/** Undefined for a playground, which is only its lab. */
async function openDeck(): Promise<Deck | undefined> {
  if (!labRoot) return (await import('./answer-deck.ts')).readAnswer(stage);
  stage.append(labRoot);
  const { openLab } = await import('./open-lab.ts');
  lab = await openLab(isTerminalOpen, {
    onLeave: (step) => void presentation?.open(step),
    onReplace(opening) {
      endPresentation?.();
      started = opening.then(() => present(lab!.readDeck(figurePlace))).catch(reportFailure);
    },
  });
  if (!isChapter) return undefined;
  figurePlace.className = 'q-present-stage is-spare';
  stage.after(figurePlace);
  return lab.readDeck(figurePlace);
}

function present(deck: Deck): void {
  const shown = new Presentation(deck, (step, ...screen) => {
    root.toggleAttribute('data-figure', step.isFigure === true);
    return layOut(caption, captionOf(step, ...screen));
  });
  // A chapter's URL decides which step is open, and which cluster.
  const stopKeeping = keepPlace(shown, ({ step }) => !isChapter || step === deck.first);
  // A screen reader then speaks the result once, and not at each new line.
  shown.running.subscribe((task) => (caption.ariaBusy = String(task !== undefined)));
  presentation = shown;
  endPresentation = () => {
    stopKeeping();
    shown.close();
  };
  drawFoot();
}

async function start(): Promise<void> {
  const deck = await openDeck();
  await document.fonts.ready;
  if (!deck) return;
  present(deck);
  // The code font only loads once a screen uses it.
  document.fonts.addEventListener('loadingdone', fit);
  // A figure's height is known only once its script has drawn it.
  if (!labRoot) new ResizeObserver(fit).observe(caption);
}

function reportFailure(error: unknown): void {
  void loading()?.report('The presentation', error);
  caption.textContent = 'The presentation couldn’t be loaded.';
}

document.head.appendChild(document.createElement('style')).textContent = styles + stageStyles;
root.className = 'q-present';
root.dataset['kind'] = isChapter ? 'chapter' : isPlayground ? 'playground' : 'answer';
caption.ariaLive = 'polite';
isTerminalOpen.subscribe((isOpen) => root.toggleAttribute('data-terminal-open', isOpen));
fit();
addEventListener('resize', fit);
drawFoot();
if (isPlayground) keepCluster();
listenForKeys({
  actions: {
    ...(!isPlayground && { forward: () => go('forward'), back: () => go('back') }),
    'full-screen': () => setFullScreen(true),
    escape,
  },
  readTerminal: () => (isTerminalOpen.value && lab?.readTerminal()) || 'page',
});
// Following a link in this tab would end the presentation, and lose its cluster.
caption.addEventListener('click', ({ target }) => {
  (target as Element).closest('a')?.setAttribute('target', '_blank');
});
let started = start().catch(reportFailure);
