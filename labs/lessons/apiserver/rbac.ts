/* Checks for the step that lets Alice read the nodes. */
import type { Role, RoleBinding } from '../../cluster/api/index.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { advising, exists, provided, sent } from '../kit/tasks/index.ts';

const AGAIN = 'Delete it, and create it again.';

function findOtherUser({ command }: ProgramRun): string | undefined {
  const user = /--as=(\S+)/.exec(command)?.[1];
  if (user === 'alice') return undefined;
  return user ? `That was \`${user}\`, not \`alice\`.` : 'That wasn’t Alice. Add `--as alice`.';
}

function findRoleProblem({ rules = [] }: Role): string | undefined {
  const verbs = rules.flatMap((rule) => (rule.resources?.includes('nodes') ? rule.verbs : []));
  if (verbs.includes('get') && verbs.includes('list')) return undefined;
  return `\`node-reader\` has to allow both \`get\` and \`list\` on \`nodes\`. ${AGAIN}`;
}

/** A reader who went straight to the role still hears what's wrong with it. */
function adviseRole(view: LabView): string | undefined {
  const role = readObject<Role>(view, '/registry/clusterroles/node-reader');
  return role && findRoleProblem(role);
}

export const forbidden = advising(
  adviseRole,
  provided(findOtherUser, sent('get', 'nodes', { status: 403 })),
);

export const roleCreated = exists<Role>('clusterroles/node-reader', findRoleProblem);

export const bound = exists<RoleBinding>(
  'clusterrolebindings/alice-reads-nodes',
  ({ roleRef: { name } }) =>
    name === 'node-reader' ? undefined : `It binds \`${name}\`, not \`node-reader\`. ${AGAIN}`,
  ({ subjects = [] }) =>
    subjects.some(({ kind, name }) => kind === 'User' && name === 'alice')
      ? undefined
      : `The binding doesn’t name the user \`alice\`. ${AGAIN}`,
);

export const allowed = provided(findOtherUser, sent('get', 'nodes'));
