import '../../../diagram/render/diagram.css';
import '../../../lab/inside/apiserver/apiserver.css';
import { findKeyTask, keyViewOf } from '../../../../labs/host/protocol/key-task.ts';
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import type { RecordedMoment } from '../../../../labs/host/protocol/step-scene.ts';
import type { StepText } from '../../../../labs/lessons/kit/definition/steps.ts';
import { isUserObject } from '../../../diagram/cluster-index.ts';
import { isDiagramView } from '../../../diagram/diagram-state.ts';
import { showsWorkers } from '../../../diagram/focus/names.ts';
import { drawStep } from '../../../diagram/index.ts';
import InsideDiagram from '../../../diagram/inside/InsideDiagram.tsx';
import Shapes from '../../../diagram/render/Shapes.tsx';
import { withRequestsSince } from '../../../diagram/step-drawing.ts';
import { summarize } from '../../../diagram/summary.ts';
import RingFigure from '../../../figures/RingFigure.tsx';
import ApiStages from '../../../lab/inside/apiserver/ApiStages.tsx';
import { listCalls } from '../../../lab/inside/apiserver/call-rows.ts';
import { CallsAt } from '../../../lab/inside/apiserver/Calls.tsx';
import { FixedPlotSize } from '../../../lab/inside/apiserver/Chart.tsx';
import EarlierRequests from '../../../lab/inside/apiserver/EarlierRequests.tsx';
import Load from '../../../lab/inside/apiserver/Load.tsx';
import { requestSince } from '../../../lab/inside/apiserver/step-request.ts';

/** The card's inside in the full column and on a phone. key-figure.css shows one of them. */
const LAYOUTS = Object.entries({
  wide: { width: 640, height: 300, omitsEmpty: true },
  narrow: { width: 340, height: 380, canGrow: true, omitsEmpty: true },
});
const PLOT = { width: 240, height: 64, scale: 1 };

/**
 * A step's key view, drawn by the lab's own components. The lab's panes can't hold them here, since
 * they need a running lab and a measured size, and an article works without JavaScript and on
 * paper. An Inside view with nothing to draw gives way to the architecture.
 */
export default function KeyPicture({ moment, step }: { moment: RecordedMoment; step: StepText }) {
  const { entries, scene, story } = moment;
  if (story?.diagram) return <InsideDiagram story={story} at={story.frames.at(-1)!.at} isLast />;
  if (!scene.cluster) return <RingFigure scene={scene} />;
  const wanted = keyViewOf(step);
  if (wanted === 'apiserver') return <ApiServer scene={scene} sinceUs={entries[0]?.atUs ?? 0} />;
  const shown = { ...scene, cluster: withRequestsSince(scene.cluster, entries[0]?.atUs ?? 0) };
  const view = isDiagramView(wanted) ? wanted : 'architecture';
  const focus = findFocus(step, scene);
  const highlight = step.tasks?.[findKeyTask(step.tasks)]?.highlight ?? step.highlight ?? [];
  return (
    <>
      {LAYOUTS.map(([name, size]) => {
        const drawing = drawStep(view, shown, step.showsApiStages ? { ...size, height: 0 } : size, {
          ...step,
          ...(focus && { focus }),
          highlight,
        });
        return (
          <svg
            key={name}
            class={`q-diagram is-${name}`}
            viewBox={`0 0 ${drawing.width} ${drawing.height}`}
            role="img"
            aria-label={summarize(view, drawing)}
          >
            <Shapes drawing={drawing} highlight={highlight} wrap={(_, drawn) => drawn} />
          </svg>
        );
      })}
      {step.showsApiStages && <Stages scene={scene} />}
    </>
  );
}

/** Workers keep no room for pods if there aren't any, unless that's all they're drawn for. */
function findFocus({ focus }: StepText, { cluster }: Scene): StepText['focus'] {
  const others = focus?.filter((name) => name !== 'pods');
  return others && showsWorkers(others) && !cluster!.pods.some(isUserObject) ? others : focus;
}

function ApiServer({ scene, sinceUs }: { scene: Scene; sinceUs: number }) {
  const cluster = scene.cluster!;
  const calls = listCalls(cluster);
  const request = requestSince(cluster.apiRequest, sinceUs);
  return (
    <div class="q-apiserver">
      <FixedPlotSize.Provider value={PLOT}>
        {cluster.apiHistory && <Load cluster={cluster} sinceUs={sinceUs} />}
      </FixedPlotSize.Provider>
      {calls.length > 0 && (
        <CallsAt request={request} sinceUs={sinceUs} rows={calls} nowUs={scene.atUs} />
      )}
      {calls.length === 0 && !cluster.apiHistory && (
        <>
          <Stages scene={scene} />
          <EarlierRequests request={request} />
        </>
      )}
    </div>
  );
}

function Stages({ scene }: { scene: Scene }) {
  return (
    <div class="q-api-dock">
      <ApiStages request={scene.cluster!.apiRequest} />
    </div>
  );
}
