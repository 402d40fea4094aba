import { useRef } from 'preact/hooks';
import type { IncidentBrief } from '../../../labs/host/protocol/incident.ts';
import StaticDiagram from '../../diagram/render/StaticDiagram.tsx';
import { useLoaded } from '../../ui/use-loaded.ts';
import { useSize } from '../../ui/use-size.ts';
import type { GuideProps } from './Guide.tsx';
import { describeFigure, outlinedSubjects } from './outage-figure.ts';

const DIAGRAM_HEIGHT = 300;

/** The cluster when the reader was paged, and the chain from the symptom to its cause. */
export default function Outage({
  play,
  brief,
}: Pick<GuideProps, 'play'> & { brief: IncidentBrief }) {
  const figure = useRef<HTMLElement>(null);
  const width = useSize(figure)?.width;
  const scene = play.pagedScene.value;
  const loaded = useLoaded('The outage’s explanation', () => import('./outage-chain.ts'));
  const parts = typeof loaded === 'object' ? loaded : undefined;
  const why = loaded === 'failed' ? undefined : play.pagedWhy.value;
  return (
    <>
      <figure ref={figure}>
        {scene?.cluster && width !== undefined && (
          <StaticDiagram
            scene={scene}
            view={brief.view}
            size={{ width, height: DIAGRAM_HEIGHT }}
            highlight={outlinedSubjects(brief, why)}
            focus={brief.highlight}
            overlay={parts && why && ((boxes) => <parts.WhyMarks boxes={boxes} answer={why} />)}
          />
        )}
        <figcaption class="q-notes">{describeFigure(why)}</figcaption>
      </figure>
      {parts && why && (
        <>
          <h3>
            <parts.PathText text={why.question} />
          </h3>
          <p>
            <strong>
              <parts.PathText text={why.summary} />
            </strong>
          </p>
          <parts.Chain answer={why} />
        </>
      )}
    </>
  );
}
