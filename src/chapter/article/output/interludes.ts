/* What happened between two printed commands. Without it, their outputs seem to disagree. */
import type { Fault } from '../../../../labs/host/protocol/protocol.ts';
import { parseWait } from '../../../../labs/topology/action.ts';
import { formatList } from '../../../ui/format-list.ts';

const CHANGES = [
  /\bkubectl\b[^|;]* (annotate|apply|(un)?cordon|create|delete|drain|label|patch|replace|run) /,
  /\bkubectl\b[^|;]* (approve|expose|restart|scale|set|taint|undo) /,
  /\betcd[cu]tl\b[^|;]* (add|compact|defrag|del|disarm|move-leader|promote|put|remove|restore)\b/,
  /\b(systemctl|crictl) (reload|restart|start|stop)\b|\biptables\b.* -[ADFI]\b/,
  /\bkubeadm (certs renew|init|join|reset|upgrade (apply|node))\b/,
  /(^|[ '"])(apt-get|s?cp|mv|p?kill|poweroff|reboot|rm|sed -i|tc qdisc (add|del))(?=[ '"]|$)/,
];
/** What a solution does only so that it can run twice, or in place of the reader's editing. */
const HOUSEKEEPING = /--ignore-not-found|\bsolutions\//;
/** A shorter wait is only the time that a person takes to type. */
const WAIT_MIN_SECONDS = 15;
const SIGNALS = { SIGKILL: 'killed', SIGTERM: 'stopped', SIGSTOP: 'frozen', SIGCONT: 'resumed' };
const STATES = {
  'power-off': 'powered off',
  'power-on': 'powered on',
  'zone-off': 'powered off',
  'zone-on': 'powered on',
  'remove-member': 'removed from etcd',
  'fill-disk': 'filled',
  'slow-disk': 'slowed down',
  'repair-disk': 'repaired',
  reboot: 'rebooted',
  stop: 'stopped',
  start: 'started',
  restart: 'restarted',
  cut: 'cut',
  slow: 'slowed down',
  lossy: 'dropping packets',
  mend: 'restored',
};

export const changesState = (line: string): boolean =>
  !HOUSEKEEPING.test(line) && CHANGES.some((one) => one.test(line));

/** Returns the commands that change something, and a `# comment` for each fault and wait. */
export function describeActions(actions: readonly (string | Fault)[]): string[] {
  const lines: string[] = [];
  let group = { state: '', subjects: [] as string[] };
  let seconds = 0;
  function flush(): void {
    const { state, subjects } = group;
    const names = formatList(subjects.toSorted());
    if (state) lines.push(`# ${names} ${subjects.length > 1 ? 'are' : 'is'} ${state}`);
    if (seconds >= WAIT_MIN_SECONDS) lines.push(`# ${formatWait(seconds)} later`);
    group = { state: '', subjects: [] };
    seconds = 0;
  }
  for (const action of actions) {
    if (typeof action !== 'string') {
      const [subject, state] = describeFault(action);
      if (state !== group.state || seconds >= WAIT_MIN_SECONDS) flush();
      group = { state, subjects: [...group.subjects, subject] };
    } else if (changesState(action)) {
      flush();
      lines.push(action.replace(/\n.+/s, ' …').replace(/; sleep \d$/, ''));
    } else seconds += parseWait(action) ?? 0;
  }
  flush();
  return lines;
}

function formatWait(seconds: number): string {
  if (seconds === 60) return 'a minute';
  if (seconds < 120) return `${seconds} seconds`;
  return `${seconds % 60 ? 'about ' : ''}${Math.round(seconds / 60)} minutes`;
}

function describeFault(fault: Fault): [subject: string, state: string] {
  if (fault.kind === 'jump-calendar') return ['the date', `moved ${fault.days} days ahead`];
  const state = fault.kind === 'kill' ? SIGNALS[fault.signal] : STATES[fault.kind];
  if ('unit' in fault) return [`${fault.unit} on ${fault.machine}`, state];
  if ('zone' in fault) return [fault.zone, state];
  if ('from' in fault) return [`the link from ${fault.from} to ${fault.to}`, state];
  return [fault.kind.endsWith('-disk') ? `${fault.machine}’s disk` : fault.machine, state];
}
