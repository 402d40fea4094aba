/* The steps that give a new user a certificate, and try to take it away again. */
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { matches, ran, requested, wasRun } from '../kit/checks/programs.ts';

const WRITING_ROLES = ['edit', 'admin', 'cluster-admin'];
const GET_AS_KIM = /kubectl get .*--(context|user)=kim\b/;
const SHOW_SUBJECT = /openssl req (?!.*(-new|kim\.csr)).*-(subject|text)\b/;
const REQUEST = '/registry/certificatesigningrequests/kim';

const hasFile = (view: LabView, name: string): boolean =>
  Boolean(view.file?.('workstation', `/root/${name}`));

export const isIssued = (view: LabView): boolean =>
  findObject(view, REQUEST)?.status?.['certificate'] !== undefined;

export const hasContext = (view: LabView): boolean =>
  /^ +user: kim$/m.test(view.file?.('workstation', '/root/.kube/config') ?? '');

export const request: Checklist = {
  tasks: [
    optional(holds((view) => hasFile(view, 'kim.csr'))),
    optional(holds((view) => findObject(view, REQUEST) !== undefined)),
    optional(ranOnce((one) => /Common Name: +kim/.test(one.output) || ran(one, SHOW_SUBJECT))),
    ranOnce((one) => ran(one, /kubectl certificate approve /)),
  ],
};

export const user: Checklist = {
  requires: (view) => (isIssued(view) ? undefined : 'This step needs an approved CSR named `kim`.'),
  tasks: [
    optional(holds((view) => hasFile(view, 'kim.crt'))),
    optional(holds(hasContext)),
    optional(ranOnce((one) => matches(one, GET_AS_KIM) && one.output.includes('Forbidden'))),
    { check: (view) => (wasRun(view, GET_AS_KIM) ? checkGroupAccess(view) : '') },
  ],
};

export const revoke: Checklist = {
  requires: (view) => (hasContext(view) ? undefined : 'This step needs the context `kim`.'),
  tasks: [
    holds((view) => findDeletion(view) !== -1),
    holds(
      (view) =>
        findDeletion(view) !== -1 &&
        view.programs
          .slice(findDeletion(view))
          .some((one) => ran(one, /kubectl (?!config).*--(context|user)=kim\b/)),
    ),
  ],
};

/** Deleting a request only counts once its certificate has been used. */
function findDeletion({ programs }: LabView): number {
  const used = programs.findIndex((one) => matches(one, GET_AS_KIM));
  return programs.findIndex(
    (one, at) => used !== -1 && at > used && requested(one, /^DELETE .*signingrequests\/kim/),
  );
}

interface Binding {
  readonly roleRef?: { readonly name: string };
  readonly subjects?: readonly { readonly kind: string; readonly name: string }[];
}

export function checkGroupAccess(view: LabView): string | undefined {
  const roles = ['/registry/rolebindings/default/', '/registry/clusterrolebindings/']
    .flatMap((prefix) => (view.objects?.(prefix) ?? []) as readonly Binding[])
    .filter(({ subjects }) =>
      subjects?.some(({ kind, name }) => kind === 'Group' && name === 'dev'),
    )
    .map(({ roleRef }) => roleRef?.name ?? '');
  if (roles.length === 0) return 'Kim has access, but her group `dev` doesn’t. Bind a role to it.';
  return roles.every((role) => WRITING_ROLES.includes(role))
    ? `The role \`${roles[0]}\` also lets \`dev\` write. Bind a read-only role instead.`
    : undefined;
}
