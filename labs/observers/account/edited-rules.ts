import { quorum } from '../../rules/quorum.ts';
import type { RuleName } from '../../rules/index.ts';
import type { Scene } from '../scene-shape.ts';
import type { MemberCount } from './obstacle-shape.ts';

/** A sentence mustn't promise what the original rule would do while an edit of it is deciding. */
export function isEdited({ rules = [] }: Scene, rule: RuleName): boolean {
  return rules.some(({ name, sinceUs }) => name === rule && sinceUs !== undefined);
}

/** Whether etcd asks for something other than a majority, because its rule was edited. */
export function hasChangedQuorum(scene: Scene, { members, needed }: MemberCount): boolean {
  return isEdited(scene, 'quorum') && needed !== quorum(members);
}
