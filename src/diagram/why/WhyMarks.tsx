import './marks.css';
import { useId } from 'preact/hooks';
import type { WhyAnswer } from '../../../labs/host/protocol/protocol.ts';
import { findLit, MARK_RADIUS, placeMarks, type Markable } from './marks.ts';

interface Props {
  boxes: readonly Markable[];
  answer: WhyAnswer;
}

/** Reaches past the margin around a drawing. */
const WHOLE = { x: -8, y: -8, width: '110%', height: '110%' };

/** Numbers a chain's links on a drawing, and dims what has no part in a failure. */
export default function WhyMarks({ boxes, answer: { links, outcome } }: Props) {
  const mask = `q-why-mask-${useId()}`;
  const marks = placeMarks(boxes, links);
  if (marks.length === 0) return null;
  return (
    <g class="q-why-marks" aria-hidden="true">
      <mask id={mask}>
        <rect {...WHOLE} fill="white" />
        {findLit(boxes, marks).map(({ height, width, x, y }, at) => (
          <rect key={at} x={x - 2} y={y - 2} width={width + 4} height={height + 4} rx="8" />
        ))}
      </mask>
      {outcome !== 'working' && <rect class="q-why-veil" {...WHOLE} mask={`url(#${mask})`} />}
      {marks.map(({ center, isCause, number }, at) => (
        <g
          key={at}
          class={isCause ? 'q-why-mark is-cause' : 'q-why-mark'}
          transform={`translate(${center.join(' ')})`}
        >
          <circle r={MARK_RADIUS} />
          <text y="4.2" text-anchor="middle">
            {number}
          </text>
        </g>
      ))}
    </g>
  );
}
