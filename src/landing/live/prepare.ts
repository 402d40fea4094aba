import { openLabNow, whenVisible } from '../../lab/loader.ts';
import { isNarrow, whenBesideText } from '../../ui/sheet.ts';
import { choiceOf, showExplanation, type Choice } from './controls.ts';
import type { LiveCluster } from './live-cluster.ts';

const STARTING = {
  title: 'Starting the cluster…',
  text: 'It’s booting in your browser, which takes a few seconds.',
  tone: 'waiting',
} as const;
const UNLOADED = {
  title: 'The cluster couldn’t be loaded',
  text: 'The experiments need it, so they can’t run.',
  tone: 'bad',
} as const;

/**
 * On a phone, the cluster is below the fold. This scrolls down to its end, where the workers are,
 * but never so far that its top is lost. A button that has the keyboard's focus stays in view.
 */
function bringIntoView(root: HTMLElement): void {
  if (!isNarrow() || root.querySelector(':focus-visible')) return;
  const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const stage = root.querySelector('.q-live-stage')!;
  stage.scrollIntoView({ block: 'nearest', behavior: isCalm ? 'instant' : 'smooth' });
}

/**
 * Replaces the static figure with a live cluster, without delaying the first paint. In a wide
 * window, this happens when the browser is idle, and otherwise on the reader's first interaction.
 * Earlier clicks are queued.
 */
export function prepareLive(root: HTMLElement): void {
  const queued: Choice[] = [];
  let live: LiveCluster | undefined;
  let isOpening = false;
  const open = (): void => {
    if (isOpening) return;
    isOpening = true;
    openLabNow(root, async (_, host) => {
      const module = await import('./live-cluster.ts');
      live = new module.LiveCluster(root, host);
      for (const choice of queued.splice(0)) live.choose(choice);
      return live.session;
    }).catch(() => {
      isOpening = false;
      if (queued.length > 0) showExplanation(root, UNLOADED);
    });
  };

  root.addEventListener('click', ({ target }) => {
    const choice = choiceOf(target);
    if (choice === undefined) return;
    const isView = choice === 'architecture' || choice === 'workloads';
    if (choice === 'reset' || (!isView && root.dataset['lab'] !== 'open'))
      showExplanation(root, STARTING);
    if (!isView && choice !== 'reset') bringIntoView(root);
    if (live) return live.choose(choice);
    queued.push(choice);
    open();
  });
  for (const type of ['pointerover', 'focusin']) root.addEventListener(type, open, { once: true });
  whenBesideText(() => whenVisible(root, open));
}
