import { invalidValue, required, unsupported, type FieldError } from '../field-error.ts';
import { defineKind, type Column, type Kind } from '../kind.ts';
import { isDnsSubdomain, isPathSegment } from '../name-rule.ts';
import { isSame, type KubeObject } from '../object.ts';
import { ageColumn, bindingDescriptions as about, nameColumn } from './column-table.ts';
import { RBAC_GROUP } from './role.ts';

export interface RbacSubject {
  kind: 'User' | 'Group' | 'ServiceAccount';
  apiGroup?: string;
  name: string;
  namespace?: string;
}

interface RoleRef {
  apiGroup?: string;
  kind: 'Role' | 'ClusterRole';
  name: string;
}

/** Grants a role to subjects. This type also represents ClusterRoleBindings. */
export interface RoleBinding extends KubeObject {
  subjects?: RbacSubject[];
  roleRef: RoleRef;
}

export const roleBindingKind: Kind<RoleBinding> = defineKind<RoleBinding>({
  group: RBAC_GROUP,
  kind: 'RoleBinding',
  storageVersionHash: 'eGsCzGH6b1g=',
  allowsCreateOnUpdate: true,
  columns: columnsOf('roleBinding', about.role),
  checkName: isPathSegment,
  setDefaults: setBindingDefaults,
  validate: (binding, old) => checkBinding(binding, old, true),
});

export const clusterRoleBindingKind: Kind<RoleBinding> = defineKind<RoleBinding>({
  group: RBAC_GROUP,
  kind: 'ClusterRoleBinding',
  isNamespaced: false,
  storageVersionHash: '48tpQ8gZHFc=',
  allowsCreateOnUpdate: true,
  columns: columnsOf('clusterRoleBinding', about.clusterRole),
  checkName: isPathSegment,
  setDefaults: setBindingDefaults,
  validate: (binding, old) => checkBinding(binding, old, false),
});

/** Source: printers/internalversion/printers.go `printRoleBinding` */
function columnsOf(binding: string, role: string): Column<RoleBinding>[] {
  const subjects = (name: string, kind: RbacSubject['kind']): Column<RoleBinding> => ({
    name,
    priority: 1,
    description: `${name} in the ${binding}`,
    cell: (object) => namesOf(object, kind).join(', '),
  });
  return [
    nameColumn,
    { name: 'Role', description: role, cell: ({ roleRef: { kind, name } }) => `${kind}/${name}` },
    ageColumn,
    subjects('Users', 'User'),
    subjects('Groups', 'Group'),
    subjects('ServiceAccounts', 'ServiceAccount'),
  ];
}

function namesOf({ subjects = [] }: RoleBinding, wanted: RbacSubject['kind']): string[] {
  return subjects
    .filter(({ kind }) => kind === wanted)
    .map(({ name, namespace }) => (wanted === 'ServiceAccount' ? `${namespace}/${name}` : name));
}

/** Source: pkg/apis/rbac/v1/defaults.go */
function setBindingDefaults(draft: RoleBinding): void {
  draft.roleRef = { ...draft.roleRef };
  draft.roleRef.apiGroup ||= RBAC_GROUP;
  for (const subject of draft.subjects ?? []) {
    if (subject.kind === 'User' || subject.kind === 'Group') subject.apiGroup ||= RBAC_GROUP;
  }
}

/** Source: rbac/validation/validation.go `ValidateRoleBinding`, `ValidateRoleBindingUpdate` */
function checkBinding(
  { roleRef, subjects = [] }: RoleBinding,
  old: RoleBinding | undefined,
  isNamespaced: boolean,
): FieldError[] {
  const { apiGroup = '', kind = '', name = '' } = roleRef;
  const errors: FieldError[] = [];
  const kinds = isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'];
  if (apiGroup !== RBAC_GROUP) {
    errors.push(unsupported('roleRef.apiGroup', apiGroup, [RBAC_GROUP]));
  }
  if (!kinds.includes(kind)) errors.push(unsupported('roleRef.kind', kind, kinds));
  if (name === '') errors.push(required('roleRef.name'));
  for (const why of isPathSegment(name)) errors.push(invalidValue('roleRef.name', name, why));
  for (const [at, subject] of subjects.entries()) {
    errors.push(...checkSubject(subject, `subjects[${at}]`, isNamespaced));
  }
  if (old && !isSame(old.roleRef, roleRef)) {
    const shown = { APIGroup: apiGroup, Kind: kind, Name: name };
    errors.push(invalidValue('roleRef', shown, 'cannot change roleRef'));
  }
  return errors;
}

function checkSubject(subject: RbacSubject, path: string, isNamespaced: boolean): FieldError[] {
  const { apiGroup = '', kind = '', name = '', namespace = '' } = subject;
  const errors = name === '' ? [required(`${path}.name`)] : [];
  if (kind === 'User' || kind === 'Group') {
    if (apiGroup === RBAC_GROUP) return errors;
    return [...errors, unsupported(`${path}.apiGroup`, apiGroup, [RBAC_GROUP])];
  }
  if (kind !== 'ServiceAccount') {
    return [...errors, unsupported(`${path}.kind`, kind, ['ServiceAccount', 'User', 'Group'])];
  }
  if (name !== '') {
    for (const why of isDnsSubdomain(name)) errors.push(invalidValue(`${path}.name`, name, why));
  }
  if (apiGroup !== '') errors.push(unsupported(`${path}.apiGroup`, apiGroup, ['']));
  if (!isNamespaced && namespace === '') errors.push(required(`${path}.namespace`));
  return errors;
}
