import type { MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { codeSpan } from '../../ui/code-span.ts';
import { formatFault } from '../../ui/format-fault.ts';
import { powerAction } from '../inspector/actions/host-actions.ts';
import type { LabSession } from '../session/lab-session.ts';

/** Records the same input as the inspector's *Power off* or *Power on*. */
export function togglePower(session: LabSession, machine: MachineSnapshot): void {
  // A switch from the past may ask for what has happened since.
  const now = session.scene.peek()?.machines.find(({ name }) => name === machine.name);
  if (now?.isOn !== machine.isOn) return session.history.returnToNow();
  const { command, fault, isRestore } = powerAction(machine);
  session.fault(fault!, `${formatFault(fault!)}: ${codeSpan(command)}`);
  if (!isRestore) session.leaveTrace();
}
