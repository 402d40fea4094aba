import type { ApiRequestState } from '../../../labs/host/protocol/protocol.ts';
import type { CoveredDrawing } from '../../diagram/cover-workers.ts';
import { DRAWING_MARGIN } from '../../ui/use-size.ts';
import { useLoaded } from '../../ui/use-loaded.ts';

interface Props {
  request: ApiRequestState | undefined;
  covered?: CoveredDrawing | undefined;
  frameHeight?: number;
}

/** Puts the API server's stages over the worker nodes, or else below the diagram. */
export default function ApiStagesDock({ request, covered, frameHeight = 0 }: Props) {
  // Most labs never show the stages, so they aren't in the first download.
  const loaded = useLoaded(() => import('../inside/apiserver/ApiStages.tsx'));
  if (typeof loaded !== 'object') return null;
  const Stages = loaded.default;
  let style;
  if (covered) {
    const [left, top] = covered.corner;
    const slack = Math.max(DRAWING_MARGIN, (frameHeight - covered.drawing.height) / 2);
    style = { left, minHeight: Math.max(0, frameHeight - slack - top) };
  }
  return (
    <div class={covered ? 'q-api-dock is-overlay' : 'q-api-dock'} style={style}>
      <Stages request={request} />
    </div>
  );
}
