import { expect, it } from 'vitest';
import type { Pod, Service } from '../../../labs/cluster/api/index.ts';
import { subsetsOf } from '../../../labs/cluster/controllers/endpoints/subsets.ts';
import { desiredSlices } from '../../../labs/cluster/controllers/endpointslice/desired-slices.ts';
import { pod, type PodFacts } from './objects.ts';

function service(targetPort: number | string, spec: object = {}): Service {
  return {
    metadata: { name: 'web' },
    spec: { ports: [{ port: 80, targetPort }], ...spec },
  } as Service;
}

function listening(containerPort: number, protocol = 'TCP'): Pod {
  return pod('a', {
    spec: { containers: [{ ports: [{ name: 'http', containerPort, protocol }] }] },
  });
}

const published = { publishNotReadyAddresses: true };

it.each<[string, PodFacts, object, boolean[]]>([
  ['a ready pod is ready and serving', {}, {}, [true, true, false]],
  ['an unready pod is neither ready nor serving', { ready: false }, {}, [false, false, false]],
  [
    'a terminating pod is not ready, but still serving',
    { isTerminating: true },
    {},
    [false, true, true],
  ],
  [
    'a terminating pod stops serving',
    { isTerminating: true, ready: false },
    {},
    [false, false, true],
  ],
  [
    'publishNotReadyAddresses overrides only ready',
    { ready: false },
    published,
    [true, false, false],
  ],
])('in an EndpointSlice, %s', (_rule, facts, spec, [ready, serving, terminating]) => {
  const [slice] = desiredSlices(service(80, spec), [pod('a', facts)]);
  expect(slice?.endpoints[0]?.conditions).toEqual({ ready, serving, terminating });
});

it.each<PodFacts>([{ phase: 'Succeeded' }, { phase: 'Failed' }, { status: { podIP: '' } }])(
  'a pod with %j leaves only a placeholder slice without ports',
  (facts) => {
    expect(desiredSlices(service(80), [pod('a', facts)])).toEqual([{ endpoints: [], ports: [] }]);
  },
);

it.each([
  ['a number is used as it is', 81, [listening(8080)], [[81]]],
  ['a name is looked up in the pod', 'http', [listening(8080)], [[8080]]],
  ['an unknown name gives no port', 'web', [listening(8080)], [[]]],
  ['the protocol must match', 'http', [listening(8080, 'UDP')], [[]]],
  ['equal ports share a slice', 'http', [listening(80), listening(80)], [[80]]],
  ['different ports get their own slices', 'http', [listening(80), listening(81)], [[80], [81]]],
])('when resolving targetPort, %s', (_rule, targetPort, pods, expected) => {
  const slices = desiredSlices(service(targetPort), pods);
  expect(slices.map(({ ports }) => ports.map(({ port }) => port))).toEqual(expected);
  expect(slices.flatMap(({ endpoints }) => endpoints)).toHaveLength(pods.length);
});

it.each([
  ['web', 'a'],
  ['other', undefined],
])('a pod with subdomain %s gets the endpoint hostname %s', (subdomain, hostname) => {
  const pods = [pod('a', { spec: { hostname: 'a', subdomain } })];
  const [slice] = desiredSlices(service(80), pods);
  expect(subsetsOf(service(80), pods)[0]!.addresses![0]!.hostname).toBe(hostname);
  expect(slice?.endpoints[0]?.hostname).toBe(hostname);
});

it.each<[PodFacts, object, string[]]>([
  [{}, {}, ['addresses']],
  [{ ready: false }, {}, ['notReadyAddresses']],
  [{ ready: false }, published, ['addresses']],
  [{ isTerminating: true }, {}, []],
])(
  'for a pod with %j and a Service with %j, the Endpoints have the fields %j',
  (facts, spec, expected) => {
    const fields = subsetsOf(service(80, spec), [pod('a', facts)]).flatMap((one) =>
      Object.keys(one),
    );
    expect(fields.filter((field) => field !== 'ports')).toEqual(expected);
  },
);

it.each([
  ['Always', [8080]],
  [undefined, []],
])(
  'a port named by an init container with restartPolicy %s resolves to %j',
  (restartPolicy, expected) => {
    const initContainers = [{ restartPolicy, ports: [{ name: 'http', containerPort: 8080 }] }];
    const [slice] = desiredSlices(service('http'), [pod('a', { spec: { initContainers } })]);
    expect(slice?.ports.map(({ port }) => port)).toEqual(expected);
  },
);

it('Endpoints leave out a pod that lacks the named port', () => {
  expect(subsetsOf(service('web'), [listening(8080)])).toEqual([]);
});

it('Endpoints list the pods of a headless Service that has no ports', () => {
  const headless = service(80, { clusterIP: 'None', ports: [] });
  expect(subsetsOf(headless, [pod('a')])).toMatchObject([{ addresses: [{ ip: '10.244.1.2' }] }]);
});
