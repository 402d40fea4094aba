import { formatSeconds } from '../ui/format-clock.ts';
import DemoStrips, { type StripsProps } from './DemoStrips.tsx';

/** The results of a demo's requests, and the times of its milestones. */
export default function DemoCharts(props: StripsProps) {
  const { milestones } = props.frame;
  return (
    <>
      <DemoStrips {...props} />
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
