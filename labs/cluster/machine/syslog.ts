import type { Process } from '../kernel/index.ts';
import { machineOf } from './machine.ts';

/**
 * Writes a line to the journal under the process's unit, like syslog(3). `identifier` is the tag
 * before the PID, as in `haproxy[412]:`.
 */
export function syslog(
  process: Process,
  identifier: string,
  message: string,
  priority?: number,
): void {
  const { journal, systemd } = machineOf(process);
  const unit = systemd.units.find((service) => service.processes().includes(process))?.name;
  journal.write({ unit, identifier, pid: process.pid, message, priority });
}
