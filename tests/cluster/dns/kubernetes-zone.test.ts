import { expect, it } from 'vitest';
import type { KubeObject } from '../../../labs/cluster/api/index.ts';
import { Lister } from '../../../labs/cluster/client/informer/lister.ts';
import { parseCorefile, type ServerBlock } from '../../../labs/cluster/dns/corefile.ts';
import {
  kubernetesPlugin,
  type ClusterListers,
} from '../../../labs/cluster/dns/kubernetes-zone.ts';
import { REFUSED, type Answer, type Plugin } from '../../../labs/cluster/dns/plugin.ts';
import { Random } from '../../../labs/cluster/kernel/index.ts';
import type { RecordType } from '../../../labs/cluster/net/dns/index.ts';

function listerOf<T extends KubeObject>(objects: object[]): Lister<T> {
  const key = ({ metadata: { name, namespace } }: T): string =>
    namespace ? `${namespace}/${name}` : name!;
  return new Lister(new Map((objects as T[]).map((object) => [key(object), object])));
}

const service = (name: string, spec: object, namespace = 'default'): object => ({
  metadata: { name, namespace },
  spec,
});
const slice = (
  name: string,
  endpoints: object[],
  ports: object[] | null,
  namespace = 'default',
): object => ({
  metadata: { name, namespace, labels: { 'kubernetes.io/service-name': name } },
  endpoints,
  ports,
});
const http = [{ name: 'http', port: 80, protocol: 'TCP' }];
const headless = { clusterIP: 'None' };

const names: ClusterListers = {
  services: listerOf([
    service('web', { clusterIP: '10.96.0.7', ports: http }),
    service('web', { clusterIP: '10.96.0.8', ports: http }, 'other'),
    ...['db', 'bare', 'empty'].map((name) => service(name, headless)),
    service('out', { type: 'ExternalName', externalName: 'example.com' }),
    service('alias', { type: 'ExternalName', externalName: 'web.other.svc.cluster.local' }),
  ]),
  slices: listerOf([
    slice(
      'db',
      [
        { addresses: ['10.244.1.2'], conditions: { ready: true }, targetRef: { name: 'db-x' } },
        { addresses: ['10.244.1.3'], conditions: { ready: false } },
        { addresses: ['10.244.2.2'], hostname: 'db-0' },
      ],
      http,
    ),
    slice('db', [{ addresses: ['10.244.9.9'] }], http, 'other'),
    slice('bare', [{ addresses: ['10.244.3.3'] }], null),
  ]),
  namespaces: listerOf(['default', 'other'].map((name) => ({ metadata: { name } }))),
  hasSynced: true,
  serial: 7,
};

/**
 * Queries the kubernetes plugin. The plugin after it refuses every query, so REFUSED means that the
 * query fell through.
 */
function ask(query: string, option = '', hasSynced = true): Answer {
  const [short = '', type = 'A'] = query.split(' ');
  const name = short.endsWith('.') ? short : `${short}.cluster.local.`;
  const text = `. {\nkubernetes cluster.local in-addr.arpa {\n${option}\n}\n}`;
  const [{ directives }] = parseCorefile(text, 'Corefile') as [ServerBlock];
  const plugin = kubernetesPlugin({ ...names, hasSynced }, ['.'], directives[0]!) as Plugin;
  const handler = plugin(function* () {
    return REFUSED;
  });
  const from = { address: '10.244.1.9', port: 40_000 };
  const question = { name, type: type as RecordType };
  return handler({ id: 1, question, from, startUs: 0, random: new Random('dns') }).next()
    .value as Answer;
}

function summarize({ answers, code }: Answer): string {
  return answers.map(({ data }) => data.replace('.svc.cluster.local.', '')).join(', ') || code;
}

it.each<[rule: string, query: string, expected: string, option?: string]>([
  ['a Service has its cluster IP', 'web.default.svc', '10.96.0.7'],
  ['each namespace has its own Services', 'web.other.svc', '10.96.0.8'],
  ['another record type is empty, not NXDOMAIN', 'web.default.svc AAAA', 'NOERROR'],
  ['a namespace exists without records', 'default.svc', 'NOERROR'],
  ['an unknown Service is NXDOMAIN', 'nobody.default.svc', 'NXDOMAIN'],
  ['an unknown namespace is NXDOMAIN', 'nowhere.svc', 'NXDOMAIN'],
  ['a name without svc is NXDOMAIN', 'web.default', 'NXDOMAIN'],
  ['a doubled search domain is NXDOMAIN', 'web.default.svc.cluster.local.default.svc', 'NXDOMAIN'],
  ['too many labels are NXDOMAIN', 'x._http._tcp.web.default.svc', 'NXDOMAIN'],
  ['a headless Service has its own ready pods', 'db.default.svc', '10.244.1.2, 10.244.2.2'],
  ['a headless Service needs no ports', 'bare.default.svc', '10.244.3.3'],
  ['without ports it has no SRV records', 'bare.default.svc SRV', 'NOERROR'],
  ['without ready pods it is NXDOMAIN', 'empty.default.svc', 'NXDOMAIN'],
  ['an endpoint has its hostname', 'db-0.db.default.svc', '10.244.2.2'],
  ['otherwise it has its dashed IP', '10-244-1-2.db.default.svc', '10.244.1.2'],
  ['an unready endpoint has no name', '10-244-1-3.db.default.svc', 'NXDOMAIN'],
  ['SRV gives a named port', '_http._tcp.web.default.svc SRV', '0 100 80 web.default'],
  ['SRV compares the name', '_https._tcp.web.default.svc SRV', 'NXDOMAIN'],
  ['SRV compares the protocol', '_http._udp.web.default.svc SRV', 'NXDOMAIN'],
  [
    'SRV lists the pods of a headless Service',
    '_http._tcp.db.default.svc SRV',
    '0 50 80 10-244-1-2.db.default, 0 50 80 db-0.db.default',
  ],
  ['ExternalName is a CNAME', 'out.default.svc', 'example.com.'],
  ['a CNAME within the cluster is followed', 'alias.default.svc', 'web.other, 10.96.0.8'],
  ['PTR names a Service', '7.0.96.10.in-addr.arpa. PTR', 'web.default'],
  ['PTR names an endpoint', '2.2.244.10.in-addr.arpa. PTR', 'db-0.db.default'],
  ['an unready endpoint has no PTR', '3.1.244.10.in-addr.arpa. PTR', 'NXDOMAIN'],
  ['namespaces hides PTR records', '8.0.96.10.in-addr.arpa. PTR', 'NXDOMAIN', 'namespaces default'],
  ['a pod name needs its namespace', '1-2-3-4.nowhere.pod', 'NXDOMAIN', 'pods insecure'],
  ['fallthrough without zones passes on all', 'nobody.default.svc', 'REFUSED', 'fallthrough'],
  ['fallthrough keeps an empty answer', 'web.default.svc AAAA', 'NOERROR', 'fallthrough'],
  ['other zones are passed on', 'example.com.', 'REFUSED'],
  ['a zone matches whole labels only', 'mycluster.local.', 'REFUSED'],
  ['pod names are off by default', '10-244-1-2.default.pod', 'NXDOMAIN'],
  ['pods insecure echoes any IP', '1-2-3-4.default.pod', '1.2.3.4', 'pods insecure'],
  ['pods insecure needs a valid IP', '1-2-3-256.default.pod', 'NXDOMAIN', 'pods insecure'],
  [
    'fallthrough passes on its zones',
    '1.1.1.1.in-addr.arpa. PTR',
    'REFUSED',
    'fallthrough in-addr.arpa',
  ],
  ['fallthrough keeps other zones', 'nobody.default.svc', 'NXDOMAIN', 'fallthrough in-addr.arpa'],
  ['namespaces hides the others', 'web.other.svc', 'NXDOMAIN', 'namespaces default'],
  ['ignore empty_service hides it', 'web.default.svc', 'NXDOMAIN', 'ignore empty_service'],
  ['noendpoints hides headless Services', 'db.default.svc', 'NXDOMAIN', 'noendpoints'],
  ['endpoint_pod_names uses pod names', 'db-x.db.default.svc', '10.244.1.2', 'endpoint_pod_names'],
])('in cluster DNS, %s', (...[, query, expected, option]) => {
  expect(summarize(ask(query, option))).toBe(expected);
});

it('a missing name is SERVFAIL until the first sync', () => {
  expect(ask('nobody.default.svc', '', false).code).toBe('SERVFAIL');
});

it('the ttl option applies to answers and to the SOA record of a negative answer', () => {
  expect(ask('web.default.svc').answers).toMatchObject([{ ttl: 5 }]);
  expect(ask('nobody.default.svc', 'ttl 30').authority).toMatchObject([{ type: 'SOA', ttl: 30 }]);
});

it('an empty answer has an SOA, so that it can be cached', () => {
  expect(ask('web.default.svc AAAA').authority).toMatchObject([{ type: 'SOA' }]);
});
