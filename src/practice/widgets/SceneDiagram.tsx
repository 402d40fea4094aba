import { useRef } from 'preact/hooks';
import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { ViewName } from '../../../labs/lessons/kit/definition/steps.ts';
import StaticDiagram from '../../diagram/render/StaticDiagram.tsx';
import { useSize } from '../../ui/use-size.ts';
import { FIGURE_SIZES } from '../../../content/checkpoint-question.ts';

/** A cluster in one of two layouts, scaled to its container. */
export default function SceneDiagram({ scene, view }: { scene: Scene; view: ViewName }) {
  const frame = useRef<HTMLDivElement>(null);
  const width = useSize(frame)?.width;
  const { narrow, wide } = FIGURE_SIZES;
  const size = (width ?? 0) < wide.width * 0.85 ? narrow : wide;
  return (
    <div class="q-scene" ref={frame}>
      {width && <StaticDiagram scene={scene} view={view} size={size} />}
    </div>
  );
}
