import '../../lab/timeline/timeline.css';
import { formatOffset } from '../../../labs/host/protocol/debrief.ts';
import { rewinderOf } from '../../lab/timeline/rewinder.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import type { Relay } from '../../lab/session/relay.ts';
import CodeText from '../../ui/CodeText.tsx';
import Dropdown from '../../ui/Dropdown.tsx';
import CancelRewind from '../../lab/timeline/CancelRewind.tsx';

interface Props {
  session: LabSession;
  relay: Relay;
  pagedUs: number;
}

/** The reader's commands, newest first. Choosing one restores the cluster to just before it. */
export default function RewindMenu({ session, relay, pagedUs }: Props) {
  const rewinder = rewinderOf(session, relay);
  const actions = rewinder.actions.value.toReversed();
  return (
    <>
      <Dropdown name="q-rewind" title="Undo your changes to the cluster" label="Rewind…">
        <p>
          {actions.length > 0
            ? 'Restore the cluster to just before:'
            : 'Once you’ve run a command, you can restore the cluster to just before it.'}
        </p>
        {actions.map((action) => (
          <button
            key={action.before}
            type="button"
            data-closes-menu
            onClick={() => void rewinder.goBefore(action)}
          >
            <span>
              <CodeText text={action.name} />
            </span>
            <small>{formatOffset(action.atUs, pagedUs)}</small>
          </button>
        ))}
      </Dropdown>
      {rewinder.progress.value && (
        <div class="q-rewinding q-timeline q-timeline-parts">
          <CancelRewind rewinder={rewinder} />
        </div>
      )}
    </>
  );
}
