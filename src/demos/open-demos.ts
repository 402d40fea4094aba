/* Loads the engine or the recording of a demo that nears the viewport, or that has been used. */
import { closeMenus } from './close-menus.ts';
import type { Choice } from './prepare-demos.ts';
import { reportHeight } from './share-demo.ts';
import { load } from '../ui/loading/report.ts';

export { shareDemo } from './share-demo.ts';

/** A demo this close to the viewport boots, if it stays there longer than a fast scroll takes. */
const NEAR = '300px';
const LINGER_MS = 150;

type Player = Promise<{ openDemo(root: HTMLElement, choice?: Choice): void }>;

/** One promise for each keeps the clicks in order. */
let live: Player | undefined;
let recorded: Player | undefined;

export function watchDemos(
  roots: readonly HTMLElement[],
  onNear: (root: HTMLElement) => void,
): void {
  const embedded = roots.find((root) => root.matches('.is-embedded'));
  if (embedded) reportHeight(embedded);
  closeMenus();
  const timers = new Map<Element, ReturnType<typeof setTimeout>>();
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) {
        clearTimeout(timers.get(target));
        if (isIntersecting)
          timers.set(
            target,
            setTimeout(() => onNear(target as HTMLElement), LINGER_MS),
          );
      }
    },
    { rootMargin: NEAR },
  );
  // The engine mustn't compete with the page's own downloads.
  const observe = (): void => roots.forEach((root) => observer.observe(root));
  if (document.readyState === 'complete') observe();
  else addEventListener('load', observe);
}

export function open(root: HTMLElement, choice?: Choice): void {
  const player = root.dataset['recording']
    ? (recorded ??= import('./recorded/recorded-figures.ts'))
    : (live ??= import('./live-demos.ts'));
  void load('The demo', player).then((loaded) => {
    if (loaded) loaded.openDemo(root, choice);
    else root.dataset['state'] = 'failed';
  });
}
