/*
 * Offers the lists of members that were entered in this tab's other runbooks. None is filled in
 * unasked, because it may be another cluster's, or from before a host was lost.
 */
import { readEntries, type Values } from '../values/fields.ts';
import { splitMembers } from '../values/parse.ts';
import { createButton } from './button.ts';
import type { FieldView } from './field-view.ts';
import { enter, type Run } from './run.ts';
import { listStoredTexts } from './stored-run.ts';

export function listMemberLists(stored: readonly Values[]): string[] {
  const lists = stored.flatMap((texts) => {
    const { values } = readEntries(texts);
    // A runbook's second list is the cluster as it left it.
    return values['NEW_PEERS'] ?? values['PEERS'] ?? [];
  });
  return [...new Set(lists.map((list) => list.split(',').sort().join()))];
}

export class MemberListsView {
  readonly #box = document.createElement('div');
  readonly #field: FieldView;
  readonly #change: (run: Run) => void;

  constructor(field: FieldView, change: (run: Run) => void) {
    this.#field = field;
    this.#change = change;
    this.#box.className = 'q-hosts not-content print:hidden';
    field.addBelow(this.#box);
  }

  show(run: Run): void {
    const lists = run.texts['PEERS']?.trim() ? [] : listMemberLists(listStoredTexts());
    this.#box.replaceChildren(...lists.map((list) => this.#renderList(run, list)));
  }

  #renderList(run: Run, list: string): HTMLElement {
    const members = splitMembers(list).map(
      ({ name, peerUrl }) => `${name} (${peerUrl.replaceAll(/^.*\/\/|:\d+$/g, '')})`,
    );
    return createButton(`Use the list from another runbook: ${members.join(', ')}`, () => {
      this.#change(enter(run, 'PEERS', list.replaceAll(',', '\n')));
      this.#field.focus();
    });
  }
}
