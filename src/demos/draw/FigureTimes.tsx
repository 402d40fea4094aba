import type { FigureFrame, FigureRecording } from '../../../labs/host/protocol/figure.ts';
import type { PanelFrame } from '../../../labs/host/protocol/figure.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { spansOf, type Period, type Strip } from '../../ui/strips/strip.ts';
import Strips from '../../ui/strips/Strips.tsx';

const NAMES = { api: 'kubectl', app: 'The shop' };
/** How much a comparison shows of the time before the latest move. */
const LEAD_US = 2_000_000;
/** A clip's clock stops as soon as requests work again, which would leave that span no width. */
const LAST_SPAN_MIN_US = 1_000_000;

interface Props {
  figure: FigureRecording;
  frame: FigureFrame;
  /** The moment that the reader is looking back at. */
  atUs?: number | undefined;
  onSeek?: (atUs: number | undefined) => void;
}

/** Only where time is the point: a strip of one client's results, and when each milestone came. */
export default function FigureTimes(props: Props) {
  const { atUs, frame, onSeek } = props;
  if (frame.panels[1]?.strip) return <Comparison {...props} />;

  const { atUs: untilUs = 0, milestones = [], strip } = frame.panels[0] ?? {};
  return (
    <>
      {strip && (
        <div class="q-demo-strips">
          <Strips
            {...withLastSpan(
              [{ name: NAMES[strip.monitor], changes: strip.changes }],
              { fromUs: strip.fromUs, untilUs },
              onSeek,
            )}
            marks={strip.marks}
            atUs={atUs}
            formatTime={(us) => formatSeconds(us - strip.fromUs)}
          />
        </div>
      )}
      {milestones.length > 0 && (
        <dl class="q-demo-times">
          {milestones.map(({ label, seconds }) => (
            <div key={label} data-reached={seconds !== undefined}>
              <dt>{label}</dt>
              <dd>{seconds === undefined ? 'not yet' : formatSeconds(seconds * 1_000_000)}</dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}

/**
 * A strip for each panel, with how long its requests have failed since the latest move. That has
 * its button's name, because a control acts on a different host in each cluster.
 */
function Comparison({ atUs, figure: { clips, experiment, panels }, frame, onSeek }: Props) {
  const { atUs: untilUs, strip } = frame.panels[0]!;
  const strips = frame.panels.map((panel, at) => ({
    name: panels[at]!.title!,
    changes: alignChanges(panel, untilUs),
  }));
  const clip = clips.findLastIndex(({ uses }) => uses.every((use) => use.atUs <= untilUs));
  const move = experiment[clip - 1];
  const movedUs = clips[clip]!.uses.at(-1)?.atUs ?? strip!.fromUs;
  const fromUs = Math.max(strip!.fromUs, movedUs - LEAD_US);
  return (
    <div class="q-demo-strips is-compared">
      <Strips
        {...withLastSpan(strips, { fromUs, untilUs }, onSeek)}
        marks={move ? [{ atUs: movedUs, kind: 'fault', label: '', text: move.label }] : []}
        atUs={atUs}
        formatTime={(us) => formatSeconds(us - fromUs)}
      />
      {move && <p aria-hidden="true">{move.label}</p>}
      <dl class="q-demo-outages">
        {strips.map((one) => (
          <Outage key={one.name} strip={one} period={{ fromUs: movedUs, untilUs }} />
        ))}
      </dl>
    </div>
  );
}

/** Draws a little past the present, if the latest level has only just begun. */
function withLastSpan(
  strips: readonly Strip[],
  { fromUs, untilUs }: Period,
  seek: Props['onSeek'],
) {
  const changedUs = Math.max(...strips.map(({ changes }) => changes.at(-1)!.atUs));
  const period = { fromUs, untilUs: Math.max(untilUs, changedUs + LAST_SPAN_MIN_US) };
  const onSeek: Props['onSeek'] =
    seek && ((atUs) => seek(atUs !== undefined && atUs <= untilUs ? atUs : undefined));
  return { strips, period, onSeek };
}

/** Each cluster has its own clock, and took its own time to boot. */
function alignChanges({ atUs, strip }: PanelFrame, nowUs: number): Strip['changes'] {
  return strip!.changes.map((change) => ({ ...change, atUs: change.atUs + nowUs - atUs }));
}

function Outage({ period, strip }: { period: Period; strip: Strip }) {
  const { isBad, text } = describeOutage(strip, period);
  return (
    <div data-failed={isBad}>
      <dt class="sr-only">{strip.name}</dt>
      <dd>{text}</dd>
    </div>
  );
}

function describeOutage(strip: Strip, period: Period): { isBad: boolean; text: string } {
  if (strip.changes.at(-1)!.level !== 'up') return { isBad: true, text: 'still failing' };
  const failed = spansOf(strip, period).filter(({ level }) => level !== 'up');
  if (failed.length === 0) return { isBad: false, text: 'no errors' };

  const seconds = (us: number): string => `${Math.max(1, Math.round(us / 1_000_000))} s`;
  const before = strip.changes.findLast(({ atUs }) => atUs < period.fromUs);
  // After a repair, the outage began with an earlier move, so what counts is when it last ended.
  if (before && before.level !== 'up') {
    return { isBad: false, text: `back after ${seconds(failed.at(-1)!.untilUs - period.fromUs)}` };
  }
  const failedUs = failed.reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0);
  return { isBad: true, text: `errors for ${seconds(failedUs)}` };
}
