import { useComputed } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { formatOffset } from '../../../labs/host/protocol/debrief.ts';
import type { IncidentBrief, TimelineEntry } from '../../../labs/host/protocol/incident.ts';
import StaticDiagram from '../../diagram/render/StaticDiagram.tsx';
import { marksOf } from '../../lab/history/marks.ts';
import { isTextBeside } from '../../lab/session/page/text-beside.ts';
import { useSceneUpdates } from '../../lab/session/use-scene-updates.ts';
import type { Mark } from '../../ui/strips/strip.ts';
import Strips from '../../ui/strips/Strips.tsx';
import { useSize } from '../../ui/use-size.ts';
import { monitorStrips } from '../monitor-strips.ts';
import type { GuideProps } from './Guide.tsx';
import PastNote from './PastNote.tsx';

const DIAGRAM_HEIGHT = 260;

type Props = GuideProps & { brief: IncidentBrief };

/** The monitor's requests from the page to the passed check, or until now if there's none yet. */
export default function DebriefStrips({ brief, play, session }: Props) {
  const { hasStrips, lookBackUs } = session.history;
  const [atUs, status] = [lookBackUs.value, play.status.value];
  const marks = useComputed(() => [...marksOf(session), ...play.timeline.value.flatMap(markOf)]);
  const lastUs = play.timeline.value.at(-1)?.atUs ?? brief.pagedUs;
  const nowUs = Math.max(lastUs, session.clock.peek().nowUs);
  // The strips hold still under the handle.
  const untilUs = useRef(nowUs);
  if (atUs === undefined) untilUs.current = status?.resolvedUs === undefined ? nowUs : lastUs;
  return (
    <div class="q-debrief-strips">
      <Strips
        strips={monitorStrips(status)}
        marks={marks.value}
        period={{ fromUs: brief.pagedUs, untilUs: untilUs.current }}
        atUs={atUs}
        onSeek={hasStrips.value ? (toUs) => session.lookBack(toUs) : undefined}
        formatTime={(us) => formatOffset(us, brief.pagedUs)}
      />
      <div class="q-debrief-moment print:hidden">
        {atUs === undefined || isTextBeside.value ? (
          <p class="q-notes">
            Drag the handle to look back. A check’s own restarts can also fail some requests.
          </p>
        ) : (
          <PastNote session={session} play={play} />
        )}
      </div>
      {!isTextBeside.value && <ShownCluster session={session} brief={brief} />}
    </div>
  );
}

/** The lab's own marks already have the commands. */
function markOf({ atUs, kind, label = '', text }: TimelineEntry): Mark[] {
  return kind === 'monitor' ? [{ atUs, kind: 'event', label, text }] : [];
}

/** Without the text column, the debrief covers the lab's diagram, so it needs its own. */
function ShownCluster({ brief, session }: Omit<Props, 'play'>) {
  const figure = useRef<HTMLElement>(null);
  const width = useSize(figure)?.width;
  useSceneUpdates(figure, session);
  const scene = session.history.shownScene.value;
  return (
    <figure ref={figure} class="print:hidden">
      {scene?.cluster && width !== undefined && (
        <StaticDiagram
          scene={scene}
          view={brief.view}
          size={{ width, height: DIAGRAM_HEIGHT }}
          focus={brief.highlight}
        />
      )}
    </figure>
  );
}
