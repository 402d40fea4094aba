import './strips.css';
import { useRef } from 'preact/hooks';
import { formatSeconds } from '../format-clock.ts';
import { useScaledSize } from '../use-size.ts';
import Handle from './Handle.tsx';
import { placeLabels, type Label } from './place-labels.ts';
import { formatSpan, LEVEL_NAMES, levelAt, listMoments, spansOf } from './strip.ts';
import type { Mark, Period, Strip } from './strip.ts';
import { scaleTime } from './time-scale.ts';

/** For a server's rendering, which can't measure. */
const USUAL_WIDTH_PX = 240;
/** A label may reach under the column of levels. */
const OVERHANG_PX = 64;
/** A span this long says what it means, unless it's plainly up or down. */
const NAMED_SPAN_PX = 84;

interface Props {
  strips: readonly Strip[];
  marks: readonly Mark[];
  period: Period;
  /** The handle's time, or undefined for the end. */
  atUs?: number | undefined;
  /** Without it, there's no handle. */
  onSeek?: ((atUs: number | undefined) => void) | undefined;
  /** What a screen reader also hears when the handle can't go back any further. */
  startNote?: string | undefined;
  formatTime?: (atUs: number) => string;
  /** The track's width in pixels, for a page that never measures it. */
  width?: number;
}

/** Whether the API and the app answered over time, with marks for what happened. */
export default function Strips(props: Props) {
  const { atUs, formatTime = formatSeconds, period, strips } = props;
  const track = useRef<HTMLDivElement>(null);
  const width = useScaledSize(track)?.width ?? props.width ?? USUAL_WIDTH_PX;
  const marks = props.marks.filter(
    (one) => one.atUs >= period.fromUs && one.atUs <= period.untilUs,
  );
  const moments = listMoments(strips, marks, period);
  const momentsUs = moments.map((one) => one.atUs);
  const scale = scaleTime(period, momentsUs);
  const failures = strips
    .flatMap((strip) => spansOf(strip, period))
    .filter(({ level }) => !['up', 'running', 'unknown'].includes(level));
  const labels = placeLabels(marks, (us) => scale.shareOf(us) * width, width + OVERHANG_PX);
  const percent = (us: number): number => Math.round(scale.shareOf(us) * 1_000) / 10;
  const levels = strips.map((strip) => levelAt(strip, atUs ?? Infinity));
  // The levels stay beside the handle, since at the end they'd seem to describe the present.
  const levelsPlace =
    atUs === undefined
      ? undefined
      : { gridColumn: '2 / 3', marginLeft: `calc(${percent(atUs)}% + 0.6rem)` };
  const said = [
    atUs === undefined ? 'Now' : formatTime(atUs),
    ...marks.flatMap((one) => (one.atUs === atUs ? one.text.replace(/\.$/, '') : [])),
    ...levels.flatMap((level, at) => (level ? `${strips[at]!.name}: ${LEVEL_NAMES[level]}` : [])),
    ...(props.startNote && atUs !== undefined && atUs <= momentsUs[0]! ? [props.startNote] : []),
  ].join('. ');
  return (
    <div class="q-time-strips">
      <div class="q-strip-names" aria-hidden="true">
        {strips.map(({ name }, at) => (
          <span key={at} title={name}>
            {name}
          </span>
        ))}
      </div>
      <div class="q-strip-track" ref={track}>
        <Handle {...props} track={{ scale, momentsUs, failures }} said={said}>
          {strips.map((strip, row) => (
            <Row
              key={row}
              atUs={atUs}
              strip={strip}
              period={period}
              percent={percent}
              width={width}
            />
          ))}
          {marks.map((mark, at) => (
            <Tick key={at} mark={mark} label={labels.get(mark)} percent={percent(mark.atUs)} />
          ))}
        </Handle>
      </div>
      <div class="q-strip-levels" aria-hidden="true" style={levelsPlace}>
        {levels.map((level, at) => (
          <span key={at} data-level={level}>
            {level && LEVEL_NAMES[level]}
          </span>
        ))}
      </div>
      <ul class="sr-only" aria-label="What happened">
        {moments.map((one, at) => (
          <li key={at}>{`${formatTime(one.atUs)}. ${one.text}`}</li>
        ))}
      </ul>
    </div>
  );
}

interface RowProps {
  atUs: number | undefined;
  strip: Strip;
  period: Period;
  percent: (atUs: number) => number;
  width: number;
}

function Row({ atUs = Infinity, percent, period, strip, width }: RowProps) {
  return (
    <div class="q-strip-row">
      {spansOf(strip, period).map((span, at) => {
        const [from, until] = [percent(span.fromUs), percent(span.untilUs)];
        // The handle's own label names the span that it's in.
        const hasHandle = span.fromUs <= atUs && atUs < span.untilUs;
        const isNamed = !hasHandle && ['partial', 'read-only', 'electing'].includes(span.level);
        const hasRoom = ((until - from) / 100) * width >= NAMED_SPAN_PX;
        return (
          <i
            key={at}
            data-level={span.level}
            title={formatSpan(strip.name, span, period)}
            style={{ left: `${from}%`, right: `${100 - until}%` }}
          >
            {isNamed && hasRoom && <b>{LEVEL_NAMES[span.level].toLowerCase()}</b>}
          </i>
        );
      })}
    </div>
  );
}

function Tick({ label, mark, percent }: { mark: Mark; label: Label | undefined; percent: number }) {
  return (
    <div
      class="q-strip-mark"
      data-kind={mark.kind}
      title={mark.text}
      style={{ left: `${percent}%` }}
    >
      {label && (
        <span class={label.isBefore ? 'is-before' : undefined} data-at-us={label.atUs}>
          {label.text}
        </span>
      )}
    </div>
  );
}
