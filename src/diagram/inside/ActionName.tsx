import type { Action } from '../../../labs/host/protocol/protocol.ts';
import { formatFault } from '../../ui/format-fault.ts';

/** Names the command or fault that a view is about. */
export default function ActionName({ action }: { action: Action | undefined }) {
  if (!action) return <p class="q-story-action">Now</p>;
  const text = 'command' in action ? action.command : formatFault(action.fault);
  return (
    <p class="q-story-action" title={text}>
      After {'command' in action ? <code>{text}</code> : <b>{text}</b>}
      {'host' in action && action.host !== 'workstation' && ` on ${action.host}`}
    </p>
  );
}
