import {
  decodeBase64,
  sizeOfBase64,
  type Role,
  type RoleBinding,
  type Secret,
  type ServiceAccount,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { formatRules } from '../../printers/policy-rules.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import type { DescribeContext } from './view.ts';

const TOKEN_TYPE = 'kubernetes.io/service-account-token';

/**
 * Prints the size of each value instead of its content, except for service account tokens.
 *
 * Source: describe.go `describeSecret`
 */
export function describeSecret({ data = {}, metadata, type }: Secret, wallUs: number): string {
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', metadata.name);
  page.line(0, 'Namespace:', metadata.namespace);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, '\nType:', type);
  page.line(0, '\nData\n====');
  for (const [key, value] of Object.entries(data).sort(([a], [b]) => (a < b ? -1 : 1))) {
    const isShown = key === 'token' && type === TOKEN_TYPE;
    page.line(0, `${key}:`, isShown ? decodeBase64(value) : `${sizeOfBase64(value)} bytes`);
  }
  return page.finish();
}

/** Source: describe.go `describeServiceAccount` */
export function* describeServiceAccount(
  view: DescribeContext,
  { imagePullSecrets = [], metadata }: ServiceAccount,
): Task<string> {
  const { annotations, labels, name = '', namespace = '', uid = '' } = metadata;
  const events = yield* fetchEvents(view, { kind: 'ServiceAccount', name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.labels('Labels', labels);
  page.annotations(annotations);
  page.list(
    'Image pull secrets',
    imagePullSecrets.map((secret) => secret.name ?? ''),
  );
  describeEvents(page, events);
  return page.finish();
}

/** A Role or a ClusterRole. Source: describe.go `RoleDescriber` */
export function describeRole({ metadata, rules = [] }: Role, wallUs: number): string {
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', metadata.name);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, 'PolicyRule:');
  page.line(1, 'Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs');
  page.line(1, '---------', '-----------------', '--------------', '-----');
  for (const cells of formatRules(rules)) page.line(1, ...cells);
  return page.finish();
}

/** A RoleBinding or a ClusterRoleBinding. Source: describe.go `RoleBindingDescriber` */
export function describeBinding(binding: RoleBinding, wallUs: number): string {
  const { metadata, roleRef, subjects = [] } = binding;
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', metadata.name);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, 'Role:');
  page.line(1, 'Kind:', roleRef.kind);
  page.line(1, 'Name:', roleRef.name);
  page.line(0, 'Subjects:');
  page.line(1, 'Kind', 'Name', 'Namespace');
  page.line(1, '----', '----', '---------');
  for (const { kind, name, namespace } of subjects) page.line(1, kind, name, namespace);
  return page.finish();
}
