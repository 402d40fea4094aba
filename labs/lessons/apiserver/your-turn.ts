/*
 * The task: let Bob watch the pods in kube-system, and nothing else. The check combines all the
 * RBAC rules that apply to Bob, so any combination of roles and bindings counts.
 */
import type { Role, RoleBinding } from '../../cluster/api/index.ts';
import { listObjects, readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';

const NAMESPACE = 'kube-system';
const EVERYONE = 'system:authenticated';
const NEEDED_VERBS = ['list', 'watch'];
const ALLOWED_VERBS = ['get', ...NEEDED_VERBS];

type Rule = NonNullable<Role['rules']>[number];

const SELECT_BINDINGS =
  '.items[] | select(.metadata.name | startswith("system:") | not) | ' +
  `select(any(.subjects[]?; .name == "bob" or .name == "${EVERYONE}"))`;

export const yourTurnStarts: readonly Start[] = [
  ensure(
    (view) => bindingsOfBob(view).length === 0,
    'kubectl get rolebindings,clusterrolebindings -A -o json | ' +
      `jq '${SELECT_BINDINGS}' | kubectl delete -f -`,
  ),
  ...['role', 'rolebinding'].map((kind) =>
    ensure(
      (view) => !readObject(view, `/registry/${kind}s/${NAMESPACE}/pod-watcher`),
      `kubectl delete ${kind} pod-watcher -n ${NAMESPACE}`,
    ),
  ),
];

export function checkYourTurn(view: LabView): string | undefined {
  const bindings = bindingsOfBob(view);
  if (bindings.length === 0) return 'Nothing grants the user `bob` any permissions yet.';
  const excess = bindings.map((binding) => findExcess(view, binding)).find(Boolean);
  if (excess !== undefined) return excess;
  const verbs = bindings
    .flatMap((binding) => rulesOf(view, binding))
    .filter(({ apiGroups, resourceNames }) => apiGroups?.includes('') && !resourceNames?.length)
    .flatMap((rule) => rule.verbs);
  if (NEEDED_VERBS.every((verb) => verbs.includes(verb))) return undefined;
  return verbs.length === 0
    ? 'Bob’s binding grants nothing. Check the kind, name and namespace of its role.'
    : 'Bob’s command is still forbidden. Run it with `--as bob` and read the error.';
}

/** Leaves out the built-in bindings, which let every user discover the API. */
function bindingsOfBob(view: LabView): RoleBinding[] {
  return ['rolebindings', 'clusterrolebindings']
    .flatMap((resource) => listObjects<RoleBinding>(view, `/registry/${resource}/`))
    .filter(({ metadata }) => !metadata.name?.startsWith('system:'))
    .filter((binding) => hasSubject(binding, 'User', 'bob') || isForEveryone(binding));
}

function hasSubject({ subjects = [] }: RoleBinding, kind: string, name: string): boolean {
  return subjects.some((subject) => subject.kind === kind && subject.name === name);
}

function isForEveryone(binding: RoleBinding): boolean {
  return hasSubject(binding, 'Group', EVERYONE);
}

function rulesOf(view: LabView, { metadata, roleRef }: RoleBinding): readonly Rule[] {
  const folder = roleRef.kind === 'Role' ? `roles/${metadata.namespace}` : 'clusterroles';
  return readObject<Role>(view, `/registry/${folder}/${roleRef.name}`)?.rules ?? [];
}

function findExcess(view: LabView, binding: RoleBinding): string | undefined {
  const { name, namespace } = binding.metadata;
  const rules = rulesOf(view, binding);
  if (rules.length === 0) return undefined;
  const subject = `The binding \`${name}\``;
  if (isForEveryone(binding)) return `${subject} applies to every user, not only Bob.`;
  if (rules.some(({ resources }) => !resources?.every((resource) => resource === 'pods'))) {
    return `${subject} gives Bob access to more than pods.`;
  }
  if (rules.some(({ verbs }) => verbs.some((verb) => !ALLOWED_VERBS.includes(verb)))) {
    return `${subject} lets Bob do more than read pods.`;
  }
  if (namespace === NAMESPACE) return undefined;
  const problem = namespace
    ? `is in the wrong namespace: Bob’s command doesn’t read the pods in \`${namespace}\``
    : 'grants too much: it lets Bob read pods in every namespace';
  return `${subject} ${problem}. Delete it, and grant access only where he needs it.`;
}
