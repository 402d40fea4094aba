/* Validates an author's actions at run time, because Node strips types without checking them. */
import type { Action } from './action.ts';
import type { Fault } from './fault.ts';

const SERVICE = ['machine', 'unit'];
const LINK = ['from', 'to'];

const FAULT_FIELDS: Readonly<Record<Fault['kind'], readonly string[]>> = {
  'power-off': ['machine'],
  'power-on': ['machine'],
  reboot: ['machine'],
  stop: SERVICE,
  start: SERVICE,
  restart: SERVICE,
  kill: [...SERVICE, 'signal'],
  cut: LINK,
  mend: LINK,
  slow: [...LINK, 'delayMs'],
  lossy: [...LINK, 'percent'],
  'fill-disk': ['machine'],
  'slow-disk': ['machine', 'syncMs'],
  'repair-disk': ['machine'],
  'zone-off': ['zone'],
  'zone-on': ['zone'],
  'jump-calendar': ['days'],
  'remove-member': ['machine'],
};

const NOTATION = 'a shell line, `{ machine, command }`, `{ path, text }` or a fault';

/** Returns the first mistake as a sentence without its full stop. */
export function checkActions(
  actions: readonly Action[],
  hosts: readonly string[],
): string | undefined {
  return actions.map((action) => checkAction(action, hosts)).find(Boolean);
}

function checkAction(action: unknown, hosts: readonly string[]): string | undefined {
  if (typeof action === 'string') return action.trim() === '' ? 'a shell line is empty' : undefined;
  if (typeof action === 'number')
    return `${action} isn't an action. To wait, use 'sleep ${action}'`;

  const shown = JSON.stringify(action);
  const fields: Record<string, unknown> = { ...(action as object) };
  const { command, kind, path, text } = fields;
  if (kind !== undefined) {
    if (!Object.hasOwn(FAULT_FIELDS, String(kind))) {
      return `there's no fault '${String(kind)}'. Use one of: ${Object.keys(FAULT_FIELDS).join(', ')}`;
    }
    const missing = FAULT_FIELDS[kind as Fault['kind']].find((name) => fields[name] === undefined);
    if (missing !== undefined) return `${shown} needs \`${missing}\``;
  } else if (typeof path === 'string' && typeof text === 'string') {
    if (!path.startsWith('/')) return `the path '${path}' must be absolute, such as /root/${path}`;
  } else if (typeof command !== 'string') {
    return `${shown} isn't an action. Use ${NOTATION}`;
  }

  const named = [fields['machine'], fields['from'], fields['to']];
  const unknown = named.find((host) => host !== undefined && !hosts.includes(host as string));
  if (unknown === undefined) return undefined;
  return `there's no host '${String(unknown)}'. The hosts are ${hosts.join(', ')}`;
}
