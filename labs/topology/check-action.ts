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

const SIGNALS: readonly unknown[] = ['SIGKILL', 'SIGTERM', 'SIGSTOP', 'SIGCONT'];

/**
 * Returns the first mistake as a sentence without its full stop.
 *
 * @param hosts without them, any name is accepted
 */
export function checkActions(
  actions: readonly Action[],
  hosts?: readonly string[],
): string | undefined {
  return actions.map((action) => checkAction(action, hosts)).find(Boolean);
}

function checkAction(action: unknown, hosts: readonly string[] | undefined): string | undefined {
  if (typeof action === 'string') return action.trim() === '' ? 'a shell line is empty' : undefined;
  if (typeof action === 'number')
    return `${action} isn't an action. To wait, use 'sleep ${action}'`;

  const shown = JSON.stringify(action);
  const fields: Record<string, unknown> = { ...(action as object) };
  const { kind, path, signal } = fields;
  if (kind !== undefined && !Object.hasOwn(FAULT_FIELDS, String(kind))) {
    const kinds = Object.keys(FAULT_FIELDS).join(', ');
    return `there's no fault '${String(kind)}'. Use one of: ${kinds}`;
  }

  const shape = findShape(fields);
  if (shape === undefined) return `${shown} isn't an action. Use ${NOTATION}`;
  const known = [...shape.required, ...shape.optional];
  const stray = Object.keys(fields).find((name) => !known.includes(name));
  if (stray !== undefined) return `${shown} can't have \`${stray}\`. It takes ${known.join(', ')}`;
  const missing = shape.required.find((name) => fields[name] === undefined);
  if (missing !== undefined) return `${shown} needs \`${missing}\``;
  if (signal !== undefined && !SIGNALS.includes(signal)) {
    return `\`signal\` must be one of: ${SIGNALS.join(', ')}`;
  }
  if (path !== undefined && !String(path).startsWith('/')) {
    return `the path '${String(path)}' must be absolute, such as /root/${String(path)}`;
  }

  const named = [fields['machine'], fields['from'], fields['to']];
  const unknown = named.find((host) => host !== undefined && !hosts?.includes(host as string));
  if (unknown === undefined || hosts === undefined) return undefined;
  return `there's no host '${String(unknown)}'. The hosts are ${hosts.join(', ')}`;
}

interface Shape {
  readonly required: readonly string[];
  readonly optional: readonly string[];
}

function findShape({ command, kind, path }: Record<string, unknown>): Shape | undefined {
  if (kind !== undefined) {
    const required = FAULT_FIELDS[kind as Fault['kind']];
    return {
      required: ['kind', ...required],
      optional: required.includes('to') ? ['isOneWay'] : [],
    };
  }
  if (path !== undefined) return { required: ['path', 'text'], optional: ['machine'] };
  return typeof command === 'string' ? { required: ['command'], optional: ['machine'] } : undefined;
}
