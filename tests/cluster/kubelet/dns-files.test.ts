import { expect, it } from 'vitest';
import { Kernel } from '../../../labs/cluster/kernel/index.ts';
import { checkPodDns, dnsMounts } from '../../../labs/cluster/kubelet/dns-files.ts';
import type { Settings } from '../../../labs/cluster/kubelet/settings.ts';
import { bareMachine, runKubeletTask, webPod } from './fakes.ts';

const NODE = 'nameserver 10.0.0.1\n';
const SEARCH = 'search shop.svc.cluster.local svc.cluster.local cluster.local';
const CLUSTER = `${SEARCH}\nnameserver 10.96.0.10\noptions ndots:5\n`;
const defaults = {
  clusterDns: ['10.96.0.10'],
  clusterDomain: 'cluster.local',
  resolvConf: '/etc/resolv.conf',
};

function podFile(path: string, spec: object, own: object = {}): string | undefined {
  const machine = bareMachine(new Kernel('names'), {
    '/etc/hosts': '10.0.0.21 cp-1\n',
    '/etc/resolv.conf': NODE,
    '/etc/other.conf': 'nameserver 10.0.0.2\n',
    '/etc/full.conf':
      '# nameserver 10.0.0.7\nsearch old\nsearch corp. cluster.local\nnameserver 10.0.0.2\n' +
      'options ndots:1\noptions edns0\n',
  });
  const settings = { ...defaults, ...own } as unknown as Settings;
  const mounts = dnsMounts(machine, settings, webPod(spec), '10.244.1.2');
  return machine.files.read(mounts.find(({ at }) => at === path)!.from);
}

it.each([
  [{}, {}, CLUSTER],
  [{ dnsPolicy: 'Default' }, {}, NODE],
  [{ dnsPolicy: 'Default' }, { resolvConf: '/etc/other.conf' }, 'nameserver 10.0.0.2\n'],
  [{ dnsPolicy: 'ClusterFirst', hostNetwork: true }, {}, NODE],
  [{ dnsPolicy: 'ClusterFirstWithHostNet', hostNetwork: true }, {}, CLUSTER],
  [{ dnsPolicy: 'None', dnsConfig: { nameservers: ['10.0.0.9'] } }, {}, 'nameserver 10.0.0.9\n'],
  [{}, { clusterDns: [] }, NODE],
  [{}, { clusterDomain: 'corp' }, CLUSTER.replaceAll('cluster.local', 'corp')],
  [{}, { clusterDomain: '' }, 'nameserver 10.96.0.10\noptions ndots:5\n'],
  [{ dnsConfig: { options: [{ name: 'ndots', value: '2' }] } }, {}, CLUSTER.replace(':5', ':2')],
  [
    { dnsConfig: { nameservers: ['10.0.0.9'], searches: ['corp'], options: [{ name: 'edns0' }] } },
    {},
    `${SEARCH} corp\nnameserver 10.96.0.10\nnameserver 10.0.0.9\noptions ndots:5 edns0\n`,
  ],
  [{ dnsPolicy: 'Default', dnsConfig: { searches: ['corp'] } }, {}, `search corp\n${NODE}`],
  [
    { hostNetwork: true, dnsConfig: { nameservers: ['10.0.0.9'] } },
    {},
    `${NODE}nameserver 10.0.0.9\n`,
  ],
  [{ dnsConfig: { nameservers: ['10.96.0.10'], searches: ['cluster.local'] } }, {}, CLUSTER],
  [
    { dnsPolicy: 'Default', dnsConfig: { nameservers: ['10.0.0.7', '10.0.0.8', '10.0.0.9'] } },
    {},
    `${NODE}nameserver 10.0.0.7\nnameserver 10.0.0.8\n`,
  ],
  [{}, { resolvConf: '/etc/full.conf' }, CLUSTER.replace(SEARCH, `${SEARCH} corp`)],
  [
    { dnsPolicy: 'Default', dnsConfig: { options: [{ name: 'ndots', value: '2' }] } },
    { resolvConf: '/etc/full.conf' },
    'search corp cluster.local\nnameserver 10.0.0.2\noptions ndots:2 edns0\n',
  ],
])(
  'builds resolv.conf from the pod spec %j and the kubelet settings %j',
  (spec, settings, expected) => {
    expect(podFile('/etc/resolv.conf', spec, settings)).toBe(expected);
  },
);

it.each([
  [{}, '\n10.244.1.2\tweb\n'],
  [{ hostname: 'db' }, '\n10.244.1.2\tdb\n'],
  [{ hostname: 'db', subdomain: 'all' }, '\n10.244.1.2\tdb.all.shop.svc.cluster.local\tdb\n'],
  [{ hostNetwork: true }, '# Kubernetes-managed hosts file (host network).\n10.0.0.21 cp-1\n'],
  [
    { hostAliases: [{ ip: '10.0.0.9', hostnames: ['a', 'b'] }] },
    '\tweb\n\n# Entries added by HostAliases.\n10.0.0.9\ta\tb\n',
  ],
])('the hosts file of a pod with %j ends in %j', (spec, expected) => {
  expect(podFile('/etc/hosts', spec)?.slice(-expected.length)).toBe(expected);
});

it.each([
  [{}, [], true],
  [{}, ['10.96.0.10'], false],
  [{ dnsPolicy: 'Default' }, [], false],
  [{ hostNetwork: true }, [], false],
])(
  'a pod with %j and clusterDNS %j gets a MissingClusterDNS event: %s',
  (spec, clusterDns, expected) => {
    const events = runKubeletTask(1, { ...defaults, clusterDns }, function* (context) {
      expect(checkPodDns(context, webPod(spec))).toBeUndefined();
    });
    expect(events.join().startsWith('Warning MissingClusterDNS')).toBe(expected);
  },
);

it("a pod's full name in its hosts file ends in the kubelet's clusterDomain", () => {
  const hosts = podFile('/etc/hosts', { subdomain: 'all' }, { clusterDomain: 'corp' });
  expect(hosts).toContain('\tweb.all.shop.svc.corp\tweb\n');
});

it.each([
  [['10.0.0.7', '10.0.0.8'], false],
  [['10.0.0.7', '10.0.0.8', '10.96.0.10'], false],
  [['10.0.0.7', '10.0.0.8', '10.0.0.9'], true],
])(
  'a pod that adds the nameservers %j gets a DNSConfigForming event: %s',
  (nameservers, isWarned) => {
    const events = runKubeletTask(1, defaults, function* (context) {
      checkPodDns(context, webPod({ dnsConfig: { nameservers } }));
    });
    const warning =
      'Warning DNSConfigForming Nameserver limits were exceeded, some nameservers have been ' +
      'omitted, the applied nameserver line is: 10.96.0.10 10.0.0.7 10.0.0.8';
    expect(events).toEqual(isWarned ? [warning] : []);
  },
);
