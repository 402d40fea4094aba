import {
  SERVICE_LABEL,
  type EndpointSlice,
  type KubeList,
  type KubeObject,
  type Service,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { Ingress, IngressBackend } from '../create/ingress.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import { formatEndpoints } from './service.ts';
import type { DescribeContext } from './view.ts';

/** Source: kubectl pkg/describe/describe.go `describeIngressV1` */
export function* describeIngress(view: DescribeContext, object: KubeObject): Task<string> {
  const { kind, metadata, spec } = object as Ingress;
  const { name = '', namespace = '', uid = '' } = metadata;
  const events = yield* fetchEvents(view, { kind, name, namespace, uid });
  const fallback = spec.defaultBackend
    ? yield* formatBackend(view, namespace, spec.defaultBackend)
    : '<default>';
  const page = new DescribePage(view.wallUs);
  page.line(0, 'Name:', name);
  page.labels('Labels', metadata.labels);
  page.line(0, 'Namespace:', namespace);
  page.line(0, 'Address:', '');
  page.line(0, 'Ingress Class:', spec.ingressClassName ?? '<none>');
  page.line(0, 'Default backend:', fallback);
  if (spec.tls?.length) page.line(0, 'TLS:');
  for (const { hosts = [], secretName } of spec.tls ?? []) {
    page.line(1, `${secretName ? `${secretName} terminates` : 'SNI routes'} ${hosts.join(',')}`);
  }
  page.line(0, 'Rules:');
  page.line(1, 'Host', 'Path', 'Backends');
  page.line(1, '----', '----', '--------');
  const rules = (spec.rules ?? []).filter(({ http }) => http);
  for (const { host, http } of rules) {
    page.line(1, host || '*', '');
    for (const { backend, path = '' } of http!.paths) {
      page.line(2, '', `${path} `, yield* formatBackend(view, namespace, backend));
    }
  }
  if (rules.length === 0) page.line(1, '*', '*', fallback);
  page.annotations(metadata.annotations);
  describeEvents(page, events);
  return page.finish();
}

function* formatBackend(
  { client }: DescribeContext,
  namespace: string,
  { resource, service }: IngressBackend,
): Task<string> {
  if (!service) {
    const { apiGroup = '<none>', kind, name } = resource ?? {};
    return `APIGroup: ${apiGroup}, Kind: ${kind}, Name: ${name}`;
  }
  const wanted = service.port.number ?? service.port.name;
  const target = `${service.name}:${wanted}`;
  const found = yield* client.get<Service>(
    `/api/v1/namespaces/${namespace}/services/${service.name}`,
  );
  if (found instanceof Failure) return `${target} (<error: ${found.text}>)`;
  const path = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
  const query = { labelSelector: `${SERVICE_LABEL}=${service.name}` };
  const slices = yield* client.get<KubeList<EndpointSlice>>(path, query);
  if (slices instanceof Failure) return `${target} (<error: ${slices.text}>)`;
  const port = found.spec.ports?.find((one) => one.port === wanted || one.name === wanted);
  return `${target} (${port ? formatEndpoints(slices.items, port.name ?? '') : ''})`;
}
