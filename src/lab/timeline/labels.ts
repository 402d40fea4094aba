import { actionsOf } from './actions.ts';
import type { Rewinder } from './rewinder.ts';
import type { LabRecord } from '../records/record-format.ts';
import { formatClock } from '../time/clock.ts';
import type { Moment } from './MomentMenu.tsx';

/** Menu entries for the previous runs, each named after its last action. */
export function branchEntriesOf(traveller: Rewinder): Moment[] {
  return traveller.ways.all.value.map((way) => {
    const name = lastNameOf(way);
    const count = actionsOf(way.inputs).length;
    return {
      name,
      note: `${formatClock(way.head.endUs)}, ${count === 1 ? '1 action' : `${count} actions`}`,
      go: () => void traveller.take(way, name),
    };
  });
}

function lastNameOf({ inputs }: LabRecord): string {
  return actionsOf(inputs).at(-1)?.name ?? 'the first keystrokes';
}
