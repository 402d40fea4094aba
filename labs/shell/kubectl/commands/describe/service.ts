import {
  SERVICE_LABEL,
  type EndpointSlice,
  type KubeList,
  type Service,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import type { DescribeContext } from './view.ts';

const SHOWN_MAX = 3;

/** Source: kubectl pkg/describe/describe.go `describeService` */
export function* describeService(view: DescribeContext, service: Service): Task<string> {
  const { client, wallUs } = view;
  const { metadata, spec, status } = service;
  const { name = '', namespace = '', uid = '' } = metadata;
  const query = { labelSelector: `${SERVICE_LABEL}=${name}` };
  const path = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
  const slices = yield* client.get<KubeList<EndpointSlice>>(path, query);
  const events = yield* fetchEvents(view, { kind: 'Service', name, namespace, uid });
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.labels('Selector', spec.selector);
  page.line(0, 'Type:', spec.type);
  if (spec.ipFamilyPolicy) page.line(0, 'IP Family Policy:', spec.ipFamilyPolicy);
  page.line(0, 'IP Families:', spec.ipFamilies?.join(',') || '<none>');
  page.line(0, 'IP:', spec.clusterIP);
  page.line(0, 'IPs:', spec.clusterIPs?.join(',') || '<none>');
  if (spec.externalIPs?.length) page.line(0, 'External IPs:', spec.externalIPs.join(','));
  if (spec.externalName) page.line(0, 'External Name:', spec.externalName);
  const given = status?.loadBalancer?.ingress?.map(({ hostname, ip }) => ip ?? hostname ?? '');
  if (given?.length) page.line(0, 'LoadBalancer Ingress:', given.join(', '));
  for (const { name: label, nodePort, port, protocol, targetPort } of spec.ports ?? []) {
    page.line(0, 'Port:', label || '<unset>', `${port}/${protocol}`);
    const target =
      typeof targetPort === 'number' ? `${targetPort}/${protocol}` : `${targetPort}/${protocol}`;
    page.line(0, 'TargetPort:', target);
    if (nodePort) page.line(0, 'NodePort:', label || '<unset>', `${nodePort}/${protocol}`);
    const items = slices instanceof Failure ? [] : slices.items;
    page.line(0, 'Endpoints:', formatEndpoints(items, label ?? ''));
  }
  page.line(0, 'Session Affinity:', spec.sessionAffinity);
  if (spec.externalTrafficPolicy)
    page.line(0, 'External Traffic Policy:', spec.externalTrafficPolicy);
  if (spec.internalTrafficPolicy)
    page.line(0, 'Internal Traffic Policy:', spec.internalTrafficPolicy);
  describeEvents(page, events);
  return page.finish();
}

/** The ready endpoints for a port name, such as `10.244.1.2:80,10.244.2.2:80 + 2 more...`. */
export function formatEndpoints(slices: readonly EndpointSlice[], name: string): string {
  const all = slices.flatMap(({ endpoints = [], ports = [] }) => {
    const port = ports.find((one) => (one.name ?? '') === name)?.port;
    const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
    return ready.flatMap(({ addresses }) => addresses.map((address) => `${address}:${port}`));
  });
  if (all.length === 0) return '';
  const more = all.length - SHOWN_MAX;
  return all.slice(0, SHOWN_MAX).join(',') + (more > 0 ? ` + ${more} more...` : '');
}
