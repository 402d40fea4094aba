/* Finds the fault, signal or systemd job that brought a state about. */
import type { Fault } from '../../../topology/fault.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import type { Change, Origin } from '../recording/change-log.ts';
import type { World } from '../world.ts';

type FaultOf<Kind> = Fault extends infer One
  ? One extends { readonly kind: infer Kinds }
    ? Kind extends Kinds
      ? One
      : never
    : never
  : never;

export function listFaults<Kind extends Fault['kind']>(
  world: World,
  kind: Kind,
): readonly (Change<'fault'> & { readonly what: FaultOf<Kind> })[] {
  return (world.changes.read('fault').get(kind) ?? []) as never;
}

/** The fault that the reader clicked, if that's how a change was made. */
export const clickOf = (origin: Origin | undefined): Fault | undefined =>
  origin?.by === 'reader' ? origin.fault : undefined;

/** @param program A program's name, a unit's with `.service`, or `power`. */
export function listActions(
  world: World,
  host: ObservedHost,
  program: string,
): readonly Change<'action'>[] {
  return world.changes.read('action').get(`${host.name}/${program}`) ?? [];
}

/** Of a run of equal actions, only the first changed anything. */
export function firstOfLastRun<T>(items: readonly T[], isSo: (item: T) => boolean): T | undefined {
  return items[items.findLastIndex((item) => !isSo(item)) + 1];
}

/** The latest run of an administrator's tool whose arguments match. */
export function findCommand(
  world: World,
  tool: string,
  pattern: RegExp,
  host?: ObservedHost,
): Change<'command'> | undefined {
  return world.changes
    .read('command')
    .get(tool)
    ?.findLast((one) => pattern.test(one.argv!.join(' ')) && (!host || one.host === host.name));
}
