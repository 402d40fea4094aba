import { iconPath, type IconName } from './icons.ts';

/** One of the diagram's icons, for an HTML drawing. It has the size and color of the text. */
export default function InlineIcon({ name }: { name: IconName }) {
  return (
    <svg
      class="q-inline-icon"
      viewBox="0 0 24 24"
      width="1em"
      height="1em"
      fill="none"
      stroke="currentcolor"
      stroke-width="2"
      stroke-linecap="round"
      stroke-linejoin="round"
      aria-hidden="true"
    >
      <path d={iconPath(name)} />
    </svg>
  );
}
