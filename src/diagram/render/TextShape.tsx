import type { Icon, Text } from '../shapes/shapes.ts';
import { BADGE_PADDING, DOT_PITCH, ICON_WIDTH } from '../shapes/text.ts';

/** SVG paths in a 10 × 10 square. The site's font has no glyphs for these icons. */
const ICONS: Readonly<Record<Icon, string>> = {
  star: 'M5 .6 6.3 3.6 9.6 3.9 7.1 6.1 7.8 9.3 5 7.6 2.2 9.3 2.9 6.1 .4 3.9 3.7 3.6Z',
  cross: 'M1.5 1.5l7 7m0-7-7 7',
  warning: 'M5 .5 10 9.5H0ZM5 4v2.2M5 7.8v.1',
  pause: 'M3 1.5v7M7 1.5v7',
  restart: 'M8.6 3A4 4 0 1 0 9 5.8M9 .6V3.4H6.2',
  clock: 'M5 .6a4.4 4.4 0 1 0 .01 0ZM5 2.8V5.2l1.6 1',
  check: 'M1 5.5 3.8 8.3 9 2',
};
const BASELINE = 10.7;

export default function TextShape({ text }: { text: Text }) {
  const { anchor, icon, quorum, style, tone, width, x, y } = text;
  const start = x + (icon ? ICON_WIDTH : 0) + (quorum ? quorum.members * DOT_PITCH + 2 : 0);
  const anchorX = { start, middle: (start + x + width) / 2, end: x + width }[anchor];
  const toneClass = tone ? ` is-${tone}` : '';
  return (
    <>
      {tone === 'fault' && (
        <rect
          class="q-alert"
          x={x - BADGE_PADDING}
          y={y - 1}
          width={width + 2 * BADGE_PADDING - 1}
          height={text.height + 2}
          rx="4"
        />
      )}
      {Array.from({ length: quorum?.members ?? 0 }, (_, at) => (
        <circle
          key={at}
          class={at < quorum!.available ? 'q-member-dot is-up' : 'q-member-dot'}
          cx={x + 4 + at * DOT_PITCH}
          cy={Math.round(y + BASELINE) - 4}
          r="3.4"
        />
      ))}
      {icon && (
        <path
          class={`q-box-icon is-${icon}${toneClass}`}
          d={ICONS[icon]}
          transform={`translate(${(x + 1).toFixed(1)} ${(y + 1.5).toFixed(1)})`}
        />
      )}
      {text.text && (
        <text
          class={`q-box-text is-${style}${toneClass}`}
          x={anchorX.toFixed(1)}
          y={Math.round(y + BASELINE)}
          text-anchor={anchor}
        >
          {text.text}
        </text>
      )}
    </>
  );
}
