import type { ViewName } from '../../../labs/lessons/kit/definition/steps.ts';
import { drawFirstView, type DrawScene } from '../../diagram/first-view.ts';
import { useLoaded } from '../../ui/use-loaded.ts';
import type { LabSession } from '../session/lab-session.ts';

/**
 * The function that draws a view, or undefined while it's loading. Workloads and Network load once
 * the lab is ready, so that they're there before the reader asks, even if the network then drops.
 */
export function useView(session: LabSession, view: ViewName): DrawScene | 'failed' | undefined {
  const isFirst = view === 'architecture';
  const loaded = useLoaded(
    isFirst ? null : 'This view',
    () => import('../../diagram/other-views.ts'),
    {
      isWanted: !isFirst || (session.isReady.value && !session.isFirstAnswerPending.value),
      key: view,
    },
  );
  if (isFirst) return drawFirstView;
  return typeof loaded === 'object' ? loaded.otherViews[view] : loaded;
}
