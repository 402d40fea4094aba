import type { FigureFrame, PanelFrame } from '../../../labs/host/protocol/figure.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { spansOf, type Period, type Strip } from '../../ui/strips/strip.ts';
import Strips from '../../ui/strips/Strips.tsx';
import type { Declared } from './layouts.ts';

const NAMES = { api: 'kubectl', app: 'The shop' };
/** How much a comparison shows of the time before the latest move. */
const LEAD_US = 2_000_000;

interface Props {
  figure: Declared;
  frame: FigureFrame;
  /** The moment that the reader is looking back at. */
  atUs?: number | undefined;
  onSeek?: (atUs: number | undefined) => void;
}

/**
 * Only where time is the point: a strip of one client's results, and when each milestone came.
 * Several panels are compared instead, by how long their requests have failed since the last move.
 */
export default function FigureTimes({ atUs, figure, frame, onSeek }: Props) {
  const { atUs: untilUs = 0, milestones = [], strip } = frame.panels[0] ?? {};
  const times = milestones.map(({ label, seconds }) => ({
    label,
    value: seconds === undefined ? undefined : formatSeconds(seconds * 1_000_000),
  }));
  if (!strip) return <Times times={times} pending="not yet" />;

  const strips = frame.panels.map((panel, at) => ({
    name: figure.panels[at]!.title ?? NAMES[strip.monitor],
    changes: alignChanges(panel, untilUs),
  }));
  const isCompared = strips.length > 1;
  const movedUs = strip.marks.at(-1)?.atUs ?? strip.fromUs;
  const fromUs = isCompared ? Math.max(strip.fromUs, movedUs - LEAD_US) : strip.fromUs;
  const outages = strips.map((one) => measureOutage(one, { fromUs: movedUs, untilUs }));
  return (
    <>
      <div class="q-demo-strips">
        <Strips
          strips={strips}
          marks={strip.marks}
          period={{ fromUs, untilUs }}
          atUs={atUs}
          onSeek={onSeek}
          formatTime={(us) => formatSeconds(us - fromUs)}
        />
      </div>
      <Times times={isCompared ? outages : times} pending={isCompared ? 'ongoing' : 'not yet'} />
    </>
  );
}

interface Time {
  readonly label: string;
  readonly value: string | undefined;
}

function Times({ pending, times }: { pending: string; times: readonly Time[] }) {
  if (times.length === 0) return null;
  return (
    <dl class="q-demo-times">
      {times.map(({ label, value }) => (
        <div key={label} data-reached={value !== undefined}>
          <dt>{label}</dt>
          <dd>{value ?? pending}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Each cluster has its own clock, and took its own time to boot. */
function alignChanges({ atUs, strip }: PanelFrame, nowUs: number): Strip['changes'] {
  return strip!.changes.map((change) => ({ ...change, atUs: change.atUs + nowUs - atUs }));
}

/** It has no value while requests are still failing. */
function measureOutage(strip: Strip, period: Period): Time {
  const spans = spansOf(strip, period);
  const failedUs = spans
    .filter(({ level }) => level !== 'up')
    .reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0);
  const isOver = spans.at(-1)!.level === 'up';
  return { label: `${strip.name}: errors`, value: isOver ? describe(failedUs) : undefined };
}

const describe = (us: number): string =>
  us === 0 ? 'none' : `for ${Math.max(1, Math.round(us / 1_000_000))} s`;
