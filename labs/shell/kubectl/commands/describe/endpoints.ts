import type {
  Endpoint,
  EndpointAddress,
  EndpointPort,
  Endpoints,
  EndpointSlice,
  KubeObject,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import type { DescribeContext } from './view.ts';

const UNSET = '<unset>';

/** Source: kubectl pkg/describe/describe.go `describeEndpoints` */
export function describeEndpoints(view: DescribeContext, endpoints: Endpoints): Task<string> {
  const page = beginPage(view, endpoints);
  page.line(0, 'Subsets:');
  for (const { addresses, notReadyAddresses, ports } of endpoints.subsets ?? []) {
    page.line(1, 'Addresses:', formatAddresses(addresses));
    page.line(1, 'NotReadyAddresses:', formatAddresses(notReadyAddresses));
    if (ports?.length) describePorts(page, 1, ports);
    page.line(0, '');
  }
  return endPage(view, endpoints, page);
}

/** Source: kubectl pkg/describe/describe.go `describeEndpointSliceV1` */
export function describeEndpointSlice(view: DescribeContext, slice: EndpointSlice): Task<string> {
  const { addressType, endpoints, ports } = slice;
  const page = beginPage(view, slice);
  page.line(0, 'AddressType:', addressType);
  if (ports?.length) describePorts(page, 0, ports);
  else page.line(0, `Ports: ${UNSET}`);
  page.line(0, endpoints?.length ? 'Endpoints:' : 'Endpoints: <none>');
  for (const endpoint of endpoints ?? []) describeEndpoint(page, endpoint);
  return endPage(view, slice, page);
}

function describeEndpoint(page: DescribePage, endpoint: Endpoint): void {
  const { addresses, conditions, hostname, nodeName, targetRef, zone } = endpoint;
  page.line(1, '- Addresses:', addresses?.join(', ') || '<none>');
  page.line(2, 'Conditions:');
  page.line(3, 'Ready:', conditions?.ready ?? UNSET);
  page.line(2, 'Hostname:', hostname ?? UNSET);
  if (targetRef) page.line(2, 'TargetRef:', [targetRef.kind, targetRef.name].join('/'));
  page.line(2, 'NodeName:', nodeName ?? UNSET);
  page.line(2, 'Zone:', zone ?? UNSET);
}

function describePorts(page: DescribePage, level: number, ports: readonly EndpointPort[]): void {
  page.line(level, 'Ports:');
  page.line(level + 1, 'Name', 'Port', 'Protocol');
  page.line(level + 1, '----', '----', '--------');
  for (const { name, port, protocol = 'TCP' } of ports) {
    page.line(level + 1, name || UNSET, port ?? UNSET, protocol);
  }
}

function formatAddresses(addresses: readonly EndpointAddress[] = []): string {
  return addresses.map(({ ip }) => ip).join(',') || '<none>';
}

function beginPage({ wallUs }: DescribeContext, { metadata }: KubeObject): DescribePage {
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', metadata.name);
  page.line(0, 'Namespace:', metadata.namespace);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  return page;
}

function* endPage(
  view: DescribeContext,
  { kind, metadata }: KubeObject,
  page: DescribePage,
): Task<string> {
  const { name = '', namespace = '', uid = '' } = metadata;
  describeEvents(page, yield* fetchEvents(view, { kind, name, namespace, uid }));
  return page.finish();
}
