import { quorum } from '../../rules/quorum.ts';
import type { EditedRule, RuleName } from '../../rules/index.ts';
import type { Scene } from '../scene-shape.ts';
import type { FactOf } from './event-shape.ts';
import type { MemberCount } from './obstacle-shape.ts';

/** A sentence mustn't promise what the original rule would do while an edit of it is deciding. */
export function isEdited({ rules = [] }: Scene, rule: RuleName): boolean {
  return rules.some(({ name, sinceUs }) => name === rule && sinceUs !== undefined);
}

/** The change that leaves a rule's file in this state. Without an edit, it's the original. */
export function changeOf(edit: EditedRule | undefined): FactOf<'rule-edit'>['change'] {
  return edit ? (edit.problem?.kind ?? 'changed') : 'restored';
}

/** Whether etcd asks for something other than a majority, because its rule was edited. */
export function hasChangedQuorum(scene: Scene, { members, needed }: MemberCount): boolean {
  return isEdited(scene, 'quorum') && needed !== quorum(members);
}
