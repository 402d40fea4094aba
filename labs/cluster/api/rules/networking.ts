import { forbiddenField, invalidValue, required, type FieldError } from '../field-error.ts';
import { checkPort } from '../kinds/field-checks.ts';
import { checkSelector, formatSelector, type MetaSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { column, countAt, defineRules, expand, fieldColumn, read } from './paths.ts';

const HOSTS_SHOWN_MAX = 3;
const PATHS = 'spec.rules[].http.paths[]';

export const ingressRules = defineRules({
  columns: [
    fieldColumn('Class', 'spec.ingressClassName'),
    column('Hosts', formatHosts),
    column('Address', (ingress) =>
      expand(ingress, 'status.loadBalancer.ingress[]')
        .map((at) => read(ingress, `${at}.ip`) ?? read(ingress, `${at}.hostname`))
        .join(','),
    ),
    column('Ports', (ingress) => (countAt(ingress, 'spec.tls') > 0 ? '80, 443' : '80')),
  ],
  required: ['spec.rules[].http?.paths'],
  words: { [`${PATHS}.pathType?`]: ['Exact', 'ImplementationSpecific', 'Prefix'] },
  validate: checkIngress,
});

function formatHosts(ingress: KubeObject): string {
  const hosts = expand(ingress, 'spec.rules[].host?').map((at) => read(ingress, at));
  const more = countAt(ingress, 'spec.rules') - HOSTS_SHOWN_MAX;
  const shown = hosts.slice(0, HOSTS_SHOWN_MAX).join(',') || '*';
  return hosts.length > HOSTS_SHOWN_MAX ? `${shown} + ${more} more...` : shown;
}

function checkIngress(ingress: KubeObject): FieldError[] {
  if (countAt(ingress, 'spec.rules') === 0 && !read(ingress, 'spec.defaultBackend')) {
    const why = 'either `defaultBackend` or `rules` must be specified';
    return [invalidValue('spec', read(ingress, 'spec.rules') ?? null, why)];
  }
  const backends = ['spec.defaultBackend?', `${PATHS}.backend`].flatMap((one) =>
    expand(ingress, one),
  );
  return [
    ...expand(ingress, 'spec.rules[].host?').flatMap((at) => {
      const host = read(ingress, at)!;
      const faults = host === '' ? [] : isDnsSubdomain(host.replace(/^\*\./, ''));
      return faults.map((why) => invalidValue(at, host, why));
    }),
    ...expand(ingress, PATHS).flatMap((at) => checkPath(ingress, at)),
    ...backends.flatMap((at) => checkBackend(ingress, at)),
  ];
}

function checkPath(ingress: KubeObject, at: string): FieldError[] {
  const { path = '', pathType } = read<{ path?: string; pathType?: string }>(ingress, at)!;
  if (!pathType) return [required(`${at}.pathType`, 'pathType must be specified')];
  if (path.startsWith('/') || (path === '' && pathType === 'ImplementationSpecific')) return [];
  return [invalidValue(`${at}.path`, path, 'must be an absolute path')];
}

function checkBackend(ingress: KubeObject, at: string): FieldError[] {
  const has = (field: string): boolean => Boolean(read(ingress, `${at}.${field}`));
  if (has('resource') && has('service')) {
    return [invalidValue(at, '', 'cannot set both resource and service backends')];
  }
  if (has('resource')) return [];
  if (!has('service')) return [invalidValue(at, '', 'resource or service backend is required')];
  if (!has('service.name')) return [required(`${at}.service.name`)];
  const fields = ['service.port.name', 'service.port.number'].filter(has);
  if (fields.length === 0) return [required(at, 'port name or number is required')];
  if (fields.length > 1) return [invalidValue(at, '', 'cannot set both port name & port number')];
  const path = `${at}.${fields[0]}`;
  return checkPort(read(ingress, path), path);
}

export const ingressClassRules = defineRules({
  columns: [
    fieldColumn('Controller', 'spec.controller'),
    column('Parameters', (object) => {
      const found = read<Record<string, string>>(object, 'spec.parameters');
      if (!found) return '<none>';
      return `${[found['kind'], found['apiGroup']].filter(Boolean).join('.')}/${found['name']}`;
    }),
  ],
  defaults: { 'spec.parameters.scope': 'Cluster' },
  required: ['spec.controller', 'spec.parameters?.kind', 'spec.parameters?.name'],
});

const policyRules = defineRules({
  columns: [
    column(
      'Pod-Selector',
      (policy) => formatSelector(read<MetaSelector>(policy, 'spec.podSelector') ?? {}) || '<none>',
    ),
  ],
  defaults: {
    'spec.podSelector': {},
    'spec.ingress[].ports[].protocol': 'TCP',
    'spec.egress[].ports[].protocol': 'TCP',
  },
  words: {
    'spec.policyTypes[]': ['Ingress', 'Egress'],
    'spec.ingress[].ports[].protocol': ['TCP', 'UDP', 'SCTP'],
    'spec.egress[].ports[].protocol': ['TCP', 'UDP', 'SCTP'],
  },
  validate: (policy) => {
    const all = (...patterns: string[]): string[] => patterns.flatMap((one) => expand(policy, one));
    return [
      ...checkSelector(read<MetaSelector>(policy, 'spec.podSelector'), 'spec.podSelector'),
      ...all('spec.ingress[].ports[].port?', 'spec.egress[].ports[].port?').flatMap((at) =>
        checkPort(read(policy, at), at),
      ),
      ...all('spec.ingress[].from[]', 'spec.egress[].to[]').flatMap((at) => checkPeer(policy, at)),
    ];
  },
});

function checkPeer(policy: KubeObject, at: string): FieldError[] {
  const fields = Object.keys(read<object>(policy, at) ?? {});
  if (fields.length === 0) return [required(at, 'must specify a peer')];
  if (!fields.includes('ipBlock')) return [];
  if (fields.length > 1)
    return [forbiddenField(at, 'may not specify both ipBlock and another peer')];
  const path = `${at}.ipBlock.cidr`;
  const cidr = read(policy, path);
  if (!cidr) return [required(path)];
  const why = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
  return /^(\d+(\.\d+){3}|[\da-f]*:[\da-f:]*)\/\d+$/i.test(cidr)
    ? []
    : [invalidValue(path, cidr, why)];
}

export const networkPolicyRules = {
  ...policyRules,
  setDefaults(draft: KubeObject): void {
    policyRules.setDefaults!(draft);
    if (countAt(draft, 'spec.policyTypes') > 0) return;
    const policyTypes = countAt(draft, 'spec.egress') > 0 ? ['Ingress', 'Egress'] : ['Ingress'];
    draft.spec = { ...draft.spec, policyTypes };
  },
};
