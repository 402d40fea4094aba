import {
  formatSelector,
  type KubeObject,
  type MetaSelector,
} from '../../../../cluster/api/index.ts';
import { DescribePage } from './page.ts';

interface Peer {
  podSelector?: MetaSelector;
  namespaceSelector?: MetaSelector;
  ipBlock?: { cidr: string; except?: string[] };
}

interface Rule {
  ports?: { port?: number | string; endPort?: number; protocol: string }[];
  from?: Peer[];
  to?: Peer[];
}

interface PolicySpec {
  podSelector: MetaSelector;
  policyTypes: string[];
  ingress?: Rule[];
  egress?: Rule[];
}

const directions = [
  { type: 'Ingress', name: 'ingress', peers: 'from', title: 'From:', end: 'source' },
  { type: 'Egress', name: 'egress', peers: 'to', title: 'To:', end: 'destination' },
] as const;

const ALL_PODS = '<none> (Allowing the specific traffic to all pods in this namespace)';

/** Source: kubectl pkg/describe/describe.go `describeNetworkPolicy` */
export function describeNetworkPolicy({ metadata, spec }: KubeObject, wallUs: number): string {
  const policy = spec as PolicySpec;
  const page = new DescribePage(wallUs);
  page.line(0, 'Name:', metadata.name);
  page.line(0, 'Namespace:', metadata.namespace);
  page.line(0, 'Created on:', metadata.creationTimestamp?.replace(/T(.*)Z/, ' $1 +0000 UTC'));
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  page.line(0, 'Spec:');
  page.line(1, `PodSelector:     ${formatSelector(policy.podSelector) || ALL_PODS}`);
  for (const direction of directions) {
    const { name, type } = direction;
    if (!policy.policyTypes.includes(type)) {
      page.line(1, `Not affecting ${name} traffic`);
      continue;
    }
    page.line(1, `Allowing ${name} traffic:`);
    const rules = policy[name] ?? [];
    if (rules.length === 0)
      page.line(2, `<none> (Selected pods are isolated for ${name} connectivity)`);
    for (const [at, rule] of rules.entries()) {
      if (at > 0) page.line(2, '----------');
      describeRule(page, rule, direction);
    }
  }
  page.line(1, `Policy Types: ${policy.policyTypes.join(', ')}`);
  return page.finish();
}

function describeRule(
  page: DescribePage,
  rule: Rule,
  direction: (typeof directions)[number],
): void {
  const { title, end } = direction;
  const { ports = [], [direction.peers]: peers = [] } = rule;
  if (ports.length === 0) page.line(2, 'To Port: <any> (traffic allowed to all ports)');
  for (const { port = '<nil>', endPort, protocol } of ports) {
    page.line(2, `To ${endPort ? `Port Range: ${port}-${endPort}` : `Port: ${port}`}/${protocol}`);
  }
  if (peers.length === 0) page.line(2, `${title} <any> (traffic not restricted by ${end})`);
  for (const { namespaceSelector, podSelector, ipBlock } of peers) {
    page.line(2, title);
    if (namespaceSelector)
      page.line(3, `NamespaceSelector: ${formatSelector(namespaceSelector) || '<none>'}`);
    if (podSelector) page.line(3, `PodSelector: ${formatSelector(podSelector) || '<none>'}`);
    if (!ipBlock) continue;
    page.line(3, 'IPBlock:');
    page.line(4, `CIDR: ${ipBlock.cidr}`);
    page.line(4, `Except: ${(ipBlock.except ?? []).join(', ')}`);
  }
}
