import type { Start } from '../../starts/starts.ts';
import type { StateCheck } from '../check.ts';
import { component, partition, power } from './hosts.ts';
import { objectOfKey } from './object-target.ts';
import { exists } from './objects.ts';

/** The check that a starting condition holds, if a reader can't do the step without it. */
export function needOf(start: Start): StateCheck | undefined {
  switch (start.kind) {
    case 'off':
      return power('off', start.machine);
    case 'stopped':
      return component(start.unit, 'stopped', start.machine);
    case 'shelved':
      return component(start.pod, 'stopped', start.machine);
    case 'frozen':
      return component(start.program, 'frozen', start.machine);
    case 'cut':
      return partition(start.from, [start.to]);
    case 'key': {
      const object = objectOfKey(start.key);
      return object === undefined ? undefined : exists(object);
    }
    default:
      return undefined;
  }
}
