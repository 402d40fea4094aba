import { expect, test } from 'vitest';
import type { Decision } from '../../../labs/cluster/apiserver/authorization/attributes.ts';
import type { User } from '../../../labs/cluster/apiserver/pipeline/request.ts';
import { authorizerFor, parseRequest, type TestObject } from './authorizers.ts';

const kubelet: User = { name: 'system:node:n1', groups: ['system:nodes'] };

function pod(name: string, nodeName: string, spec: object, annotations = {}): TestObject {
  const metadata = { namespace: 'shop', name, annotations };
  return { kind: 'Pod', metadata, spec: { nodeName, containers: [], ...spec } };
}

const mounting = (secretName: string): object => ({ volumes: [{ secret: { secretName } }] });
const authorizer = authorizerFor(
  ['Node'],
  [
    pod('mine', 'n1', {
      serviceAccountName: 'web',
      imagePullSecrets: [{ name: 'pull' }],
      volumes: [
        { secret: { secretName: 'volume' } },
        { configMap: { name: 'site' } },
        { projected: { sources: [{ secret: { name: 'projected' } }] } },
      ],
      initContainers: [
        { envFrom: [{ secretRef: { name: 'init' } }, { configMapRef: { name: 'all' } }] },
      ],
      containers: [
        {
          env: [
            { valueFrom: { secretKeyRef: { name: 'env' } } },
            { valueFrom: { configMapKeyRef: { name: 'key' } } },
          ],
        },
      ],
      ephemeralContainers: [{ envFrom: [{ secretRef: { name: 'debug' } }] }],
    }),
    pod('theirs', 'n2', { ...mounting('theirs'), serviceAccountName: 'db' }),
    pod('mirror', 'n1', mounting('mirrored'), { 'kubernetes.io/config.mirror': 'hash' }),
  ],
);

const decide = (request: string, user = kubelet): Decision =>
  authorizer.authorize(parseRequest(user, request));
const UNRELATED = "no relationship found between node 'n1' and this object";
const LEASES = 'leases.coordination.k8s.io';

test.each([
  ...['volume', 'projected', 'pull', 'init', 'env', 'debug'].map(
    (name) => `get secrets shop/${name}`,
  ),
  ...['site', 'all', 'key'].map((name) => `watch configmaps shop/${name}`),
  'get serviceaccounts shop/web',
  'create serviceaccounts/token shop/web',
  'get pods shop/mine',
  'watch pods shop/mine',
  'create pods shop/',
  'delete pods shop/mine',
  'patch pods/status shop/mine',
  'create pods/eviction shop/mine',
  'get nodes n1',
  'create nodes',
  'patch nodes/status n1',
  `update ${LEASES} kube-node-lease/n1`,
  `create ${LEASES} kube-node-lease/`,
  'list services',
  'create events shop/',
])('the Node authorizer lets a kubelet %s', (request) => {
  expect(decide(request).isAllowed).toBe(true);
});

test.each([
  ['get secrets shop/theirs', UNRELATED],
  ['get secrets other/volume', UNRELATED],
  ['get secrets shop/mirrored', UNRELATED],
  ['get secrets shop/site', UNRELATED],
  ['get configmaps shop/pull', UNRELATED],
  ['list secrets shop/', 'No Object name found'],
  ['list secrets', 'can only read namespaced object of this type'],
  ['update secrets shop/volume', 'can only read resources of this type'],
  ['get secrets/status shop/volume', 'cannot read subresource'],
  ['create serviceaccounts/token shop/db', UNRELATED],
  ['delete serviceaccounts shop/web', 'can only create tokens for individual service accounts'],
  ['create serviceaccounts shop/web', 'can only create token subresource of serviceaccount'],
  ['get pods shop/theirs', UNRELATED],
  ['list pods', 'can only list/watch pods with spec.nodeName field selector'],
  ['patch pods shop/mine', ''],
  ['create pods/exec shop/mine', ''],
  ['get nodes n10', "node 'n1' cannot read 'n10', only its own Node object"],
  ['list nodes', "node 'n1' cannot read all nodes, only its own Node object"],
  ['delete nodes n1', ''],
  ['get nodes/proxy n1', ''],
  [
    `update ${LEASES} kube-node-lease/n2`,
    'can only access node lease with the same name as the requesting node',
  ],
  [
    `get ${LEASES} kube-system/n1`,
    'can only access leases in the "kube-node-lease" system namespace',
  ],
  [
    `list ${LEASES} kube-node-lease/`,
    'can only get, create, update, patch, or delete a node lease',
  ],
  ['delete services shop/web', ''],
  ['list deployments.apps', ''],
])("the Node authorizer doesn't let a kubelet %s", (request, reason) => {
  expect(decide(request)).toEqual({ isAllowed: false, reason });
});

test.each([
  ['n1', true, true],
  ['n2', true, false],
  ['n1', false, false],
])(
  'a kubelet may list only its own pods (selected node: %s, with `=`: %s, allowed: %s)',
  (value, isEqual, isAllowed) => {
    const fields = [{ path: 'spec.nodeName', value, isEqual }];
    const request = { ...parseRequest(kubelet, 'list pods'), fields };
    expect(authorizer.authorize(request).isAllowed).toBe(isAllowed);
  },
);

test.each<User>([
  { name: 'system:node:n1', groups: [] },
  { name: 'n1', groups: ['system:nodes'] },
])('a user without both the node name prefix and the nodes group is denied: %j', (user) => {
  expect(decide('list services', user).isAllowed).toBe(false);
});
