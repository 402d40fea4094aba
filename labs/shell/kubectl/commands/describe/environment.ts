/* A container's environment variables. Source: kubectl pkg/describe/describe.go */
import type { Container } from '../../../../cluster/api/index.ts';
import type { DescribePage } from './page.ts';

type Variable = NonNullable<Container['env']>[number];

export function describeEnvironment(
  page: DescribePage,
  { env = [], envFrom = [] }: Container,
): void {
  if (envFrom.length > 0) page.line(2, 'Environment Variables from:');
  for (const { configMapRef, prefix, secretRef } of envFrom) {
    const { name, optional = false } = configMapRef ?? secretRef ?? {};
    const kind = configMapRef ? 'ConfigMap' : 'Secret';
    page.line(3, name, prefix ? `${kind} with prefix '${prefix}'` : kind, `Optional: ${optional}`);
  }
  if (env.length === 0) page.line(2, 'Environment:', '<none>');
  else page.line(2, 'Environment:');
  for (const variable of env) describeVariable(page, variable);
}

function describeVariable(
  page: DescribePage,
  { name, value = '', valueFrom = {} }: Variable,
): void {
  const { configMapKeyRef, fieldRef, secretKeyRef } = valueFrom;
  const reference = configMapKeyRef ?? secretKeyRef;
  if (reference) {
    const source = `${configMapKeyRef ? 'of config map' : 'in secret'} '${reference.name}'`;
    const optional = `Optional: ${reference.optional ?? false}`;
    page.line(3, `${name}:`, `<set to the key '${reference.key}' ${source}>`, optional);
    return;
  }
  const [first = '', ...more] = value.split('\n');
  const from = fieldRef && ` (${fieldRef.apiVersion ?? 'v1'}:${fieldRef.fieldPath})`;
  page.line(3, `${name}:`, first + (from ?? ''));
  for (const line of more) page.line(3, '', line);
}
