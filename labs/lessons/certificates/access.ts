/* Checks on Kim's request, credentials and permissions. */
import { findObject } from '../kit/checks/checks.ts';
import { findRuns } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { otherTarget, type Miss } from '../kit/tasks/index.ts';
import { readCertificates } from './pki.ts';

export const REQUEST = 'certificatesigningrequests/kim';
const WRITING_ROLES = ['edit', 'admin', 'cluster-admin'];

const read = (view: LabView, name: string): string =>
  view.file?.('workstation', `/root/${name}`) ?? '';

export const isIssued = (view: LabView): boolean =>
  findObject(view, `/registry/${REQUEST}`)?.status?.['certificate'] !== undefined;

export const hasContext = (view: LabView): boolean =>
  /^ +user: kim$/m.test(read(view, '.kube/config'));

export function checkRequest(view: LabView): string | undefined {
  if (read(view, 'kim.csr') === '') return '';
  const command = findRuns(view, /openssl req .*kim\.csr/).findLast((one) =>
    one.command.includes('-subj '),
  )?.command;
  const isRight = !command || (/\/CN=kim\b/.test(command) && /\/O=dev\b/.test(command));
  return isRight ? undefined : 'The request’s subject has to be `/O=dev/CN=kim`.';
}

export function checkApproved(view: LabView): string | undefined {
  const status = findObject(view, `/registry/${REQUEST}`)?.status;
  const types = ((status?.['conditions'] ?? []) as { type: string }[]).map(({ type }) => type);
  if (types.includes('Denied')) return 'A denial is final. Delete the CSR, and submit it again.';
  return types.includes('Approved') ? undefined : '';
}

export function checkCertificate(view: LabView): string | undefined {
  if (read(view, 'kim.crt') === '') return '';
  return readCertificates(view, 'workstation', '/root/kim.crt').length > 0
    ? undefined
    : '`kim.crt` isn’t a certificate. Save `.status.certificate`, decoded with `base64 -d`.';
}

export function checkContext(view: LabView): string | undefined {
  const hasUser = /^- name: kim\n +user:\n +client-certificate.*\n +client-key/m.test(
    read(view, '.kube/config'),
  );
  if (hasUser) return hasContext(view) ? undefined : 'Now add a context for the user `kim`.';
  return hasContext(view) ? 'The user `kim` still needs her certificate and her key.' : '';
}

/** Impersonation doesn't count, because it uses the administrator's certificate. */
export function onlyAsKim({ command }: ProgramRun, view: LabView): string | undefined {
  const chosen = /--(?:context|user)=(\S+)/.exec(command)?.[1];
  const current = /^current-context: (\S+)/m.exec(read(view, '.kube/config'))?.[1];
  const isKim = (chosen ?? current) === 'kim' || /--client-certificate=\S*kim\.crt/.test(command);
  return isKim ? undefined : 'That used your own certificate. Add `--context kim`.';
}

interface Binding {
  readonly metadata: { readonly name?: string; readonly namespace?: string };
  readonly roleRef?: { readonly kind: string; readonly name: string };
  readonly subjects?: readonly { readonly kind: string; readonly name: string }[];
}

export function checkGroupAccess(view: LabView): string | Miss | undefined {
  const bindings = ['/registry/rolebindings/', '/registry/clusterrolebindings/'].flatMap(
    (prefix) => (view.objects?.(prefix) ?? []) as readonly Binding[],
  );
  const to = (kind: string, name: string): Binding[] =>
    bindings.filter(({ subjects }) =>
      subjects?.some((one) => one.kind === kind && one.name === name),
    );
  const problems = to('Group', 'dev').map((binding) => findProblem(view, binding));
  if (problems.length > 0) return problems.includes(undefined) ? undefined : problems.at(-1);
  if (to('User', 'dev').length > 0) return '`dev` is a group, not a user. Bind it with `--group`.';
  return to('User', 'kim').length > 0
    ? 'Kim has access, but her group `dev` doesn’t. Bind a role to it.'
    : '';
}

function findProblem(view: LabView, { metadata, roleRef }: Binding): string | Miss | undefined {
  const { kind, name = '' } = roleRef ?? {};
  const { namespace } = metadata;
  if (namespace !== undefined && namespace !== 'default') {
    return `That RoleBinding is in \`${namespace}\`, not \`default\`.`;
  }
  const folder = kind === 'Role' ? 'roles/default' : 'clusterroles';
  const isBuiltIn = kind !== 'Role' && ['view', ...WRITING_ROLES].includes(name);
  if (!isBuiltIn && !findObject(view, `/registry/${folder}/${name}`)) {
    return `There’s no ${kind} \`${name}\`. Bind the ClusterRole \`view\`.`;
  }
  if (WRITING_ROLES.includes(name)) {
    return `The role \`${name}\` also lets \`dev\` write. Bind a read-only role instead.`;
  }
  return namespace
    ? undefined
    : otherTarget('A ClusterRoleBinding applies in every namespace. Use a RoleBinding instead.');
}
