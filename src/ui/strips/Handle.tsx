import type { ComponentChildren } from 'preact';
import { seekByKey, seekByPointer, type Track } from './seek.ts';

interface Props {
  atUs?: number | undefined;
  onSeek?: ((atUs: number | undefined) => void) | undefined;
  track: Track;
  /** The value, for a screen reader. */
  said: string;
  children: ComponentChildren;
}

/** Makes the strips a slider. A native one can't have uneven steps for keys and none for a drag. */
export default function Handle({ atUs, children, onSeek, said, track }: Props) {
  const drawing = <div aria-hidden="true">{children}</div>;
  if (!onSeek) return drawing;
  const percent = 100 * track.scale.shareOf(atUs ?? Infinity);
  const follow = (event: PointerEvent): void => {
    const { button, clientX, currentTarget, pointerId, target, type } = event;
    const isPress = type === 'pointerdown' && button === 0;
    const labelUs = (target as HTMLElement).dataset['atUs'];
    if (isPress && labelUs) return onSeek(Number(labelUs));
    const slider = currentTarget as HTMLElement;
    if (isPress) slider.setPointerCapture(pointerId);
    if (!slider.hasPointerCapture(pointerId)) return;
    const { left, width } = slider.getBoundingClientRect();
    onSeek(seekByPointer(track, clientX - left, width));
  };
  const handleKey = (event: KeyboardEvent): void => {
    const next = seekByKey(event.key, track.momentsUs, atUs);
    if (next === null || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    onSeek(next);
  };
  return (
    <div
      role="slider"
      tabIndex={0}
      aria-label="Look back in time"
      aria-valuenow={Math.round(percent * 100) / 100}
      aria-valuetext={said}
      onPointerDown={follow}
      onPointerMove={follow}
      // The touch turned out to be a scroll.
      onPointerCancel={() => onSeek(undefined)}
      onKeyDown={handleKey}
      // A caret that's left in the sentence moves when that changes, and Orca would follow it.
      onFocus={() => getSelection()?.removeAllRanges()}
    >
      {drawing}
      <div class="q-strip-future" style={{ left: `${percent}%` }} />
      <div class="q-strip-handle" title="Drag to look back" style={{ left: `${percent}%` }} />
    </div>
  );
}
