/* Writes a fault as a line for the `lab` command, which markdown/lab-command.ts reads back. */
import type { Fault, LinkFault } from '../../topology/fault.ts';

const linkSubcommands = { cut: 'partition', slow: 'slow', lossy: 'lossy', mend: 'restore-link' };
const signalSubcommands = {
  SIGKILL: 'kill',
  SIGTERM: 'terminate',
  SIGSTOP: 'freeze',
  SIGCONT: 'resume',
};

/** The command that causes a fault in a Markdown lab, such as `lab power-off cp-1`. */
export function commandForFault(fault: Fault): string {
  return ['lab', ...wordsOf(fault)].join(' ');
}

function wordsOf(fault: Fault): (string | number)[] {
  switch (fault.kind) {
    case 'cut':
    case 'mend':
      return linkWords(fault);
    case 'slow':
      return linkWords(fault, fault.delayMs);
    case 'lossy':
      return linkWords(fault, fault.percent);
    case 'stop':
    case 'start':
    case 'restart':
      return [fault.kind, fault.machine, fault.unit];
    case 'kill':
      return [signalSubcommands[fault.signal], fault.machine, fault.unit];
    case 'zone-off':
    case 'zone-on':
      return [fault.kind, fault.zone];
    case 'slow-disk':
      return [fault.kind, fault.machine, fault.syncMs];
    case 'jump-calendar':
      return [fault.kind, fault.days];
    default:
      return [fault.kind, fault.machine];
  }
}

function linkWords({ from, isOneWay, kind, to }: LinkFault, ...amount: number[]): string[] {
  const flags = isOneWay ? ['--one-way'] : [];
  return [linkSubcommands[kind], from, to, ...amount.map(String), ...flags];
}
