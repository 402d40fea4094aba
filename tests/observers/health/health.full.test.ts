import { expect, test } from 'vitest';
import { formatReason } from '../../../labs/observers/account/wording.ts';
import { EtcdMembers } from '../../../labs/observers/health/etcd.ts';
import type { Health } from '../../../labs/observers/health/health-shape.ts';
import { ADMIN_KUBECONFIG } from '../../../labs/observers/state/configured-servers.ts';
import { sampled } from '../../sampling.ts';
import { DEPLOY_SHOP, openHealthLab, type Action } from './health-lab.ts';

const off = (machine: string): Action => ({ kind: 'power-off', machine });

test('changes no trace, and gives the same result however often it is called', async () => {
  const script: Action[][] = [
    [{ host: 'workstation', line: DEPLOY_SHOP }],
    [{ kind: 'cut', from: 'lb-1', to: 'lb-2' }, off('worker-1')],
    [off('lb-1'), off('cp-1')],
    [off('cp-2')],
  ];
  const play = async (callsPerStep: number) => {
    const lab = await openHealthLab('stacked-3-2-vip');
    const health = callsPerStep > 0 ? lab.observe() : undefined;
    const results = script.map((actions) => {
      lab.act(...actions);
      for (let call = 1; call <= 64; call++) {
        lab.run(1 / 8);
        if (call < callsPerStep) health?.();
      }
      return health?.();
    });
    return { results, hash: lab.cluster.kernel.trace.hash };
  };
  const [never, rarely, often] = [await play(0), await play(1), await play(64)];
  expect(often.hash).toBe(never.hash);
  expect(often).toEqual(rarely);
  expect(often.results.at(-1)).toMatchObject({
    api: {
      level: 'down',
      obstacle: { kind: 'no-quorum', available: 1, members: 3, needed: 2 },
      subject: 'cp-3/etcd',
    },
    app: {
      name: 'shop',
      level: 'partial',
      obstacle: { kind: 'dead-node', host: 'worker-1' },
    },
  });
});

test('follows an app from its first start, which is no outage', async () => {
  const lab = await openHealthLab('stacked-1-2');
  const health = lab.observe();
  const during = (line: string): string[] => {
    lab.act({ host: 'workstation', line });
    const seen = Array.from({ length: 64 }, () => {
      lab.run(1 / 8);
      const { app } = health();
      return [app?.name, app?.level, formatReason(app)].join(' ').trim();
    });
    return [...new Set(seen)];
  };
  expect(health().app).toEqual({ name: 'web', level: 'up', isServed: true });
  expect(during('kubectl create deployment shop --image=nginx')).toEqual([
    'web up',
    'shop running',
  ]);
  expect(during('sleep 1; kubectl expose deployment shop --port=80')).toEqual([
    'shop running',
    'shop up',
  ]);
  expect(during('kubectl create deployment blog --image=nginx')).toEqual(['shop up']);
  const replaced = during('kubectl delete replicaset -l app=shop');
  expect(replaced.filter((state) => !state.startsWith('shop '))).toEqual([]);
  expect(replaced).toContainEqual(expect.stringMatching(/^shop down/));
  expect(health().app).toMatchObject({ name: 'shop', level: 'up' });
  const patch = (spec: object) =>
    during(`kubectl patch service shop -p '${JSON.stringify({ spec })}'`).at(-1);
  expect(patch({ ports: [{ port: 80, targetPort: 81 }] })).toMatch(
    /down .* listening on .*target port,? 81/,
  );
  expect(patch({ selector: { app: 'typo' } })).toBe('shop down its Service has no ready endpoints');
  expect(during('kubectl scale deployment shop --replicas=0').at(-1)).toBe(
    'shop down it’s scaled to zero replicas',
  );
  expect(during('kubectl delete deployment shop').at(-1)).toBe('blog running');
});

test('an app that can’t start or loses its Service is down, and stays on the strip', async () => {
  const lab = await openHealthLab('stacked-1-2');
  const health = lab.observe();
  const during = (line: string, seconds = 6): string[] => {
    lab.act({ host: 'workstation', line });
    const seen = Array.from({ length: seconds * 4 }, () => {
      lab.run(1 / 4);
      return `${health().app?.name} ${health().app?.level}`;
    });
    return seen.filter((state, at) => state !== seen[at - 1]);
  };
  expect(during('kubectl create deployment cart --image=ngnix', 20)).toEqual([
    'web up',
    'cart down',
  ]);
  expect(during('kubectl set image deployment/cart ngnix=nginx')).toEqual([
    'cart down',
    'cart running',
  ]);
  during('kubectl create deployment blog --image=nginx; kubectl expose deployment cart --port=80');
  during('kubectl expose deployment blog --port=80');
  expect(during('kubectl delete service cart').at(-1)).toBe('cart down');
  expect(formatReason(health().app)).toBe('it no longer has a Service');
  expect(during('kubectl expose deployment cart --port=80 --name=front')).not.toContain(
    'cart running',
  );
  expect(health().app).toMatchObject({ name: 'cart', level: 'up' });
  expect(during('kubectl set selector service front app=typo').at(-1)).toBe('cart down');
  // Its successor never had a Service to lose.
  const again = 'kubectl create deployment cart --image=nginx';
  expect(during(`kubectl delete deployment cart blog; ${again}`).at(-1)).toBe('cart running');
});

test.each(sampled(['stacked-3-2', 'etcd-3', 'external-3-3-2'], { ci: 1 }))(
  'the loss of etcd’s leader in %s is an election, and no outage',
  async (name) => {
    const lab = await openHealthLab(name);
    const health = lab.observe();
    const leader = new EtcdMembers(lab.cluster).all.find(({ view }) => view.role === 'leader')!;
    lab.act(off(leader.process.host.name));
    const seen = Array.from({ length: 160 }, () => {
      lab.run(1 / 32);
      return health().api!;
    });
    expect(seen[0]).toMatchObject({ isElecting: true, obstacle: { kind: 'election' } });
    expect(seen.filter(({ isElecting, level }) => level === 'down' && !isElecting)).toEqual([]);
    expect(seen.at(-1)).not.toHaveProperty('isElecting');
  },
);

test('names what fails on the way to the API, for as long as it does', async () => {
  const lab = await openHealthLab('stacked-3-2');
  const health = lab.observe();
  const { files } = lab.cluster.machine('workstation');
  const kubeconfig = files.read(ADMIN_KUBECONFIG)!;
  const reasonWith = (text: string) => {
    files.write(ADMIN_KUBECONFIG, text);
    return formatReason(health().api);
  };
  for (const text of ['', '{', 'contexts: 3'])
    expect(reasonWith(text)).toMatch(/missing or invalid/);
  expect(reasonWith(kubeconfig.replace(':6443', ':6444'))).toBe(
    'the load balancer on lb isn’t listening on port 6444',
  );
  expect(reasonWith(kubeconfig.replace(/certificate-authority-data: \S+/, ''))).toBe(
    'each API server’s certificate isn’t trusted',
  );
  expect(reasonWith(kubeconfig)).toBeUndefined();

  const webhook = {
    name: 'policy.example.com',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { service: { namespace: 'default', name: 'policy' } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
  };
  files.write(
    '/etc/hook.json',
    JSON.stringify({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'policy' },
      webhooks: [webhook],
    }),
  );
  lab.sh(
    'kubectl create service clusterip policy --tcp=443; kubectl create -f /etc/hook.json; sleep 2',
  );
  expect(lab.sh('kubectl run one --image=nginx 2>&1').join()).toContain('failed calling webhook');
  expect(health().api).toEqual({
    level: 'partial',
    obstacle: { kind: 'webhook' },
  });

  lab.act(off('cp-1'), off('cp-2'));
  const seen = new Set<Health>();
  // Meanwhile the load balancer drops every backend, and the last API server crashes.
  for (let seconds = 0; seconds < 150; seconds++) {
    seen.add(health());
    lab.run(1);
  }
  expect([...seen].map(({ api }) => formatReason(api))).toEqual([
    'etcd has 1 of 3 members, and needs 2',
  ]);
});

test('doesn’t blame an outage on one lost API server while the others have faults of their own', async () => {
  const lab = await openHealthLab('stacked-3-2');
  const health = lab.observe();
  const freeze = (machine: string): Action => ({
    kind: 'kill',
    machine,
    unit: 'kube-apiserver',
    signal: 'SIGSTOP',
  });
  lab.act(off('cp-1'), freeze('cp-2'), freeze('cp-3'));
  expect(formatReason(health().api)).toBe('every API server is frozen');
});

test('sees a firewall stall an etcd lab’s writes before Raft does', async () => {
  const lab = await openHealthLab('etcd-3');
  const health = lab.observe();
  expect(health()).toEqual({ api: { level: 'up' } });
  const line = 'iptables -A INPUT -p tcp --dport 2380 -j DROP';
  lab.act(...['etcd-1', 'etcd-2', 'etcd-3'].map((host) => ({ host, line })));
  lab.run(0.25);
  expect(formatReason(health().api)).toBe('etcd’s members can’t reach each other to form a quorum');
});

test('an election that never ends becomes an outage', async () => {
  const lab = await openHealthLab('etcd-3');
  const health = lab.observe();
  const slow = (from: string, to: string): Action => ({
    kind: 'slow',
    from,
    to,
    delayMs: 5_000,
  });
  lab.act(slow('etcd-1', 'etcd-2'), slow('etcd-1', 'etcd-3'), slow('etcd-2', 'etcd-3'));
  lab.run(20);
  expect(health().api).toMatchObject({ level: 'down', obstacle: { kind: 'election' } });
  expect(health().api).not.toHaveProperty('isElecting');
});

test('has no strip before a cluster is built', async () => {
  expect((await openHealthLab('empty-3-2')).observe()()).toEqual({});
});
