import { beforeAll, describe, expect, it } from 'vitest';
import type {
  ClusterRole,
  Status,
  TokenRequest,
  TokenReview,
} from '../../../labs/cluster/api/index.ts';
import { ApiLab } from './harness.ts';

const core = '/api/v1/namespaces/default';
const rbac = '/apis/rbac.authorization.k8s.io/v1';
const roles = `${rbac}/namespaces/default/roles`;
const bindings = `${rbac}/namespaces/default/rolebindings`;
const pods = `${core}/pods`;
const alice = [{ kind: 'User', name: 'alice' }];

let lab: ApiLab;
beforeAll(() => {
  lab = new ApiLab('rights').start();
});

function create(path: string, body: object, user: 'admin' | 'alice' | 'kubelet' = 'admin'): Status {
  return JSON.parse(lab.request('POST', path, { body, user }).body) as Status;
}

function bind(name: string, role: string, subjects: object[] = alice): void {
  const [kind, of] = role.split('/');
  create(bindings, { metadata: { name }, roleRef: { kind, name: of }, subjects });
}

function makePod(name: string, nodeName: string, more: object = {}): void {
  const containers = [{ name: 'c', image: 'nginx' }];
  create(pods, { metadata: { name }, spec: { nodeName, containers, ...more } });
}

describe('roles and bindings', () => {
  it('grant their rules only in their namespace, until the binding is deleted', () => {
    const rules = [{ verbs: ['list'], apiGroups: [''], resources: ['pods'] }];
    create(roles, { metadata: { name: 'reader' }, rules });
    const look = (path = pods): number => lab.request('GET', path, { user: 'alice' }).status;
    expect(look()).toBe(403);
    bind('alice-reads', 'Role/reader');
    lab.run(0.1);
    expect(look()).toBe(200);
    expect(look('/api/v1/namespaces/kube-system/pods')).toBe(403);
    expect(look(`${pods}/one`)).toBe(403);
    lab.request('DELETE', `${bindings}/alice-reads`);
    lab.run(0.1);
    expect(look()).toBe(403);
  });

  it('report a binding’s missing role in the Forbidden message', () => {
    bind('nothing', 'Role/nothing');
    lab.run(0.1);
    const { message } = JSON.parse(lab.request('GET', pods, { user: 'alice' }).body) as Status;
    expect(message).toMatch(/: RBAC: role.rbac.authorization.k8s.io "nothing" not found$/);
    lab.request('DELETE', `${bindings}/nothing`);
  });

  it('let users grant only permissions that they hold', () => {
    const rules = [
      { verbs: ['create'], apiGroups: ['rbac.authorization.k8s.io'], resources: ['*'] },
    ];
    create(roles, { metadata: { name: 'binder' }, rules });
    bind('alice-binds', 'Role/binder');
    lab.run(0.1);
    const all = { kind: 'ClusterRole', name: 'cluster-admin' };
    const refused = create(
      bindings,
      { metadata: { name: 'greedy' }, roleRef: all, subjects: alice },
      'alice',
    );
    expect(refused.message).toContain(
      'user "alice" (groups=["developers" "system:authenticated"]) is attempting to grant RBAC ' +
        'permissions not currently held:\n{APIGroups:["*"], Resources:["*"], Verbs:["*"]}',
    );
    const own = { kind: 'Role', name: 'binder' };
    const body = { metadata: { name: 'modest' }, roleRef: own, subjects: alice };
    expect(create(bindings, body, 'alice')).toMatchObject({ kind: 'RoleBinding' });
  });
});

it('restarting the API server restores the rules of a default role', () => {
  const own = new ApiLab('mended').start();
  const path = `${rbac}/clusterroles/system:basic-user`;
  const read = (): ClusterRole => JSON.parse(own.request('GET', path).body) as ClusterRole;
  const whole = read();
  own.request('PUT', path, { body: { ...whole, rules: [] } });
  expect(read().rules ?? []).toEqual([]);
  own.node.apiserver!.signal('SIGKILL');
  own.run(1);
  own.startApiserver();
  own.runUntil(() => own.view(own.node)?.isReady === true);
  const resources = ({ rules = [] }: ClusterRole): string[] =>
    rules.flatMap((rule) => rule.resources ?? []);
  expect(resources(read())).toEqual(resources(whole));
});

describe('a node', () => {
  const get = (path: string): number => lab.request('GET', path, { user: 'kubelet' }).status;

  it('reads the secrets that its own pods use, and no others', () => {
    for (const name of ['mounted', 'elsewhere']) create(`${core}/secrets`, { metadata: { name } });
    const volumes = (secretName: string): object => ({
      volumes: [{ name: 'v', secret: { secretName } }],
    });
    makePod('here', 'cp-1', volumes('mounted'));
    makePod('there', 'cp-2', volumes('elsewhere'));
    lab.run(0.1);
    expect(get(`${core}/secrets/mounted`)).toBe(200);
    expect(get(`${core}/secrets/elsewhere`)).toBe(403);
    expect(get(`${core}/secrets`)).toBe(403);
    expect([get(`${pods}/here`), get(`${pods}/there`)]).toEqual([200, 403]);
  });

  it('can read its own Lease, and no others', () => {
    const leases = (namespace: string): string =>
      `/apis/coordination.k8s.io/v1/namespaces/${namespace}/leases`;
    const own = leases('kube-node-lease');
    for (const name of ['cp-1', 'cp-2']) create(own, { metadata: { name } });
    create(leases('kube-system'), { metadata: { name: 'cp-1' } });
    expect(get(`${own}/cp-1`)).toBe(200);
    for (const path of [
      `${own}/cp-2`,
      own,
      leases('kube-system'),
      `${leases('kube-system')}/cp-1`,
    ]) {
      expect([path, get(path)]).toEqual([path, 403]);
    }
  });

  it('can create only mirror pods, and can’t set a node-role label on itself', () => {
    const spec = { nodeName: 'cp-1', containers: [{ name: 'c', image: 'nginx' }] };
    const pod = create(pods, { metadata: { name: 'own' }, spec }, 'kubelet');
    expect(pod.message).toContain('node "cp-1" can only create mirror pods');
    const labels = { 'node-role.kubernetes.io/control-plane': '' };
    const node = create('/api/v1/nodes', { metadata: { name: 'cp-1', labels } }, 'kubelet');
    expect(node.message).toContain('is not allowed to set the following labels: node-role');
  });
});

describe('a ServiceAccount token', () => {
  const account = `${core}/serviceaccounts/builder`;
  const ask = (spec: object = {}): TokenRequest => {
    return JSON.parse(lab.request('POST', `${account}/token`, { body: { spec } }).body);
  };
  const statusWith = (token = ''): number => {
    const headers = { authorization: `Bearer ${token}` };
    return lab.request('GET', pods, { user: 'nobody', headers }).status;
  };

  it('authenticates until it expires', () => {
    create(`${core}/serviceaccounts`, { metadata: { name: 'builder' } });
    const { token } = ask({ expirationSeconds: 600 }).status!;
    expect(statusWith(token)).toBe(403);
    bind('builder', 'ClusterRole/cluster-admin', [{ kind: 'ServiceAccount', name: 'builder' }]);
    lab.run(0.1);
    expect(statusWith(token)).toBe(200);
    expect(statusWith(`${token}x`)).toBe(401);
    lab.run(601);
    expect(statusWith(token)).toBe(401);
  });

  it('passes a TokenReview only for its own audience', () => {
    const reviews = '/apis/authentication.k8s.io/v1/tokenreviews';
    const review = (spec: object): TokenReview => create(reviews, { spec }) as never;
    const { token } = ask({ audiences: ['vault'] }).status!;
    expect(review({ token, audiences: ['vault'] }).status).toMatchObject({
      authenticated: true,
      user: { username: 'system:serviceaccount:default:builder' },
    });
    expect(review({ token }).status?.authenticated).toBeUndefined();
    expect(statusWith(token)).toBe(401);
  });

  it('is invalidated by deleting its bound object or its ServiceAccount', () => {
    create(`${core}/secrets`, { metadata: { name: 'leash' } });
    const boundObjectRef = { kind: 'Secret', apiVersion: 'v1', name: 'leash' };
    const bound = ask({ boundObjectRef }).status!.token;
    const free = ask().status!.token;
    expect([statusWith(bound), statusWith(free)]).toEqual([200, 200]);
    lab.request('DELETE', `${core}/secrets/leash`);
    lab.run(0.1);
    expect([statusWith(bound), statusWith(free)]).toEqual([401, 200]);
    lab.request('DELETE', account);
    lab.run(0.1);
    expect(statusWith(free)).toBe(401);
  });

  it('can’t be requested for less than ten minutes', () => {
    create(`${core}/serviceaccounts`, { metadata: { name: 'builder' } });
    const refused = ask({ expirationSeconds: 60 }) as unknown as Status;
    expect(refused.message).toContain('may not specify a duration less than 10 minutes');
  });
});
