import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';
import type { LabSession } from './lab-session.ts';

const visibleViews = new WeakMap<LabSession, Set<Element>>();

/** Asks the lab for scenes only while one of the elements that show them is on screen. */
export function useSceneUpdates(view: RefObject<HTMLElement>, session: LabSession): void {
  useEffect(() => {
    const element = view.current;
    if (element === null) return undefined;
    const views = visibleViews.get(session) ?? new Set([element]);
    visibleViews.set(session, views);
    const report = (): void => {
      session.watch(views.size > 0 && document.visibilityState === 'visible');
    };
    const observer = new IntersectionObserver((entries) => {
      if (entries.at(-1)?.isIntersecting === false) views.delete(element);
      else views.add(element);
      report();
    });
    observer.observe(element);
    document.addEventListener('visibilitychange', report);
    return () => {
      views.delete(element);
      observer.disconnect();
      document.removeEventListener('visibilitychange', report);
    };
  }, [session]);
}
