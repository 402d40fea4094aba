import { Fragment } from 'preact';
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { placeSwitch } from '../../../diagram/ring/card-layout.ts';
import type { Layout } from '../../../diagram/ring/layout.ts';
import { describeHost, viewHost } from '../../../diagram/ring/ring-state.ts';
import type { LabSession } from '../../session/lab-session.ts';
import { togglePower } from '../toggle-power.ts';
import Shape, { handlersFor, Toolbar } from './Shape.tsx';

interface Props {
  session: LabSession;
  scene: Scene;
  cards: Layout['cards'];
}

/** The invisible controls over each host's card: its button, and then its power switch. */
export default function HostControls({ session, scene, cards }: Props) {
  return (
    <Toolbar label="Hosts">
      {scene.machines.map((machine, at) => (
        <Fragment key={machine.name}>
          <Shape
            diagram={session.diagram}
            target={{ type: 'host', host: machine.name }}
            label={describeHost(viewHost(scene, machine))}
            place={cards.get(machine.name)!}
            isFirst={at === 0}
          />
          <rect
            class="q-ring-shape"
            {...placeSwitch(cards.get(machine.name)!)}
            rx="12"
            role="switch"
            aria-label={`Power of ${machine.name}`}
            aria-checked={machine.isOn}
            data-target={`power/${machine.name}`}
            tabindex={-1}
            {...handlersFor(() => togglePower(session, machine))}
          />
        </Fragment>
      ))}
    </Toolbar>
  );
}
