import SwitchShape from '../../diagram/render/SwitchShape.tsx';
import { findHost } from '../../../labs/observers/account/components.ts';
import { centerY } from '../../diagram/shapes/geometry.ts';
import type { Box } from '../../diagram/shapes/shapes.ts';
import { BADGE_PADDING } from '../../diagram/shapes/text.ts';
import { showsEverything } from '../essentials/held-back.ts';
import type { LabSession } from '../session/lab-session.ts';
import { togglePower } from './toggle-power.ts';

const TARGET_HEIGHT = 24;

interface Props {
  box: Box;
  session: LabSession;
  /** Whether the drawing has a focus, which its badges can lift. */
  isFocused: boolean;
  onFocus: () => void;
}

/** A host's power switch, and the badge of a hidden cause. Arrow keys reach them after the box. */
export default function BoxControls({ box, session, isFocused, onFocus }: Props) {
  const { hidesCause, id, power, texts } = box;
  const badge = isFocused && hidesCause && texts.find(({ tone }) => tone === 'fault');
  const control = (act: () => void) => ({
    class: 'q-box-control',
    tabindex: -1,
    onFocusIn: onFocus,
    onClick: act,
    onKeyDown: (event: KeyboardEvent): void => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      if (!event.repeat) act();
    },
  });
  return (
    <>
      {badge && (
        <g
          role="button"
          data-target={`badge/${id}`}
          {...control(() => (showsEverything.value = true))}
        >
          <title>{`${badge.text}. Show everything`}</title>
          <rect
            class="q-hit"
            x={badge.x - BADGE_PADDING}
            y={centerY(badge) - TARGET_HEIGHT / 2}
            width={badge.width + 2 * BADGE_PADDING}
            height={TARGET_HEIGHT}
          />
        </g>
      )}
      {power && (
        <g
          role="switch"
          aria-checked={power.isOn}
          data-target={`power/${power.host}`}
          {...control(() =>
            togglePower(session, findHost(session.history.shownScene.peek()!, power.host)!),
          )}
        >
          <title>{`Power of ${power.host}`}</title>
          <SwitchShape power={power} />
        </g>
      )}
    </>
  );
}
