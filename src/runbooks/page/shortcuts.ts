/*
 * The controls that save typing: each repeat's hosts, other pages' lists of members, and copying.
 * They load after the rest of the page, which they would take over its size limit.
 */
import { addCopyButtons } from './copy-commands.ts';
import type { FieldView } from './field-view.ts';
import { MemberListsView } from './member-lists.ts';
import type { PageData } from './page-data.ts';
import { RepeatView } from './repeat-view.ts';
import type { Run } from './run.ts';

export { copyProcedure } from './copy-procedure.ts';

export function addShortcuts(
  page: PageData,
  fields: readonly FieldView[],
  change: (run: Run) => void,
): (MemberListsView | RepeatView)[] {
  addCopyButtons();
  const findField = (key: string): FieldView | undefined =>
    fields.find(({ place }) => place.key === key);
  const repeats = page.repeats.map(
    (repeat) => new RepeatView(page, repeat, findField(repeat.key)!, change),
  );
  const peers = findField('PEERS');
  // After hosts are lost, a list that still has them would build a cluster that never starts.
  if (peers === undefined || findField('LOST')) return repeats;
  return [...repeats, new MemberListsView(peers, change)];
}
