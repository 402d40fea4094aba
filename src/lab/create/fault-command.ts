import type { Fault } from '../../../labs/host/protocol/protocol.ts';

const signals = { SIGKILL: 'kill', SIGTERM: 'terminate', SIGSTOP: 'freeze', SIGCONT: 'resume' };
const linkFaults = { cut: 'partition', mend: 'restore-link', slow: 'slow', lossy: 'lossy' };

/** The `lab` command that causes a fault: see labs/host/markdown/lab-command.ts. */
export function toLabCommand(fault: Fault): string {
  return ['lab', ...argumentsOf(fault)].join(' ');
}

function argumentsOf(fault: Fault): (string | number)[] {
  if ('from' in fault) {
    const amount = 'delayMs' in fault ? [fault.delayMs] : 'percent' in fault ? [fault.percent] : [];
    const direction = fault.isOneWay ? ['--one-way'] : [];
    return [linkFaults[fault.kind], fault.from, fault.to, ...amount, ...direction];
  }
  if ('zone' in fault) return [fault.kind, fault.zone];
  if (fault.kind === 'jump-calendar') return [fault.kind, fault.days];
  if (fault.kind === 'slow-disk') return [fault.kind, fault.machine, fault.syncMs];
  if (fault.kind === 'kill') return [signals[fault.signal], fault.machine, fault.unit];
  return [fault.kind, fault.machine, ...('unit' in fault ? [fault.unit] : [])];
}
