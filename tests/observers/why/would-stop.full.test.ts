/* Powers off each host in a replay. Real requests must stop only for those that Why? named. */
import { expect, test } from 'vitest';
import { formatWhy } from '../../../labs/host/reporter/why-text.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import { freshSeed, sampled } from '../../sampling.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';
import { hostsOf } from '../health/faults.ts';
import { DEPLOY_SHOP } from '../health/health-lab.ts';
import { apiClient, etcdClient, shopClient, type Client } from '../health/real-requests.ts';

type Hosts = ReturnType<typeof hostsOf>;
type Scenario = readonly [cluster: string, state: string, lines: (hosts: Hosts) => string[]];

const SHOP = 'service/shop';
const ONE_REPLICA = '$ kubectl scale deployment shop --replicas=1; sleep 3';
const REQUESTS = 12;
const ENDING = 'It needs no further failure.';
const off = (host?: string): string => `! power-off ${host}`;

const SCENARIOS: readonly Scenario[] = [
  ['stacked-3-1', 'a node off', ({ servers }) => [off(servers[0])]],
  ['stacked-3-2', 'a node off and one replica', ({ servers }) => [ONE_REPLICA, off(servers[0])]],
  ['stacked-3-2', 'no fault', () => []],
  ['stacked-3-2', 'no quorum', ({ servers }) => servers.slice(1).map(off)],
  [
    'stacked-3-2',
    'one API server',
    ({ servers }) => servers.slice(1).map((host) => `! stop ${host} kube-apiserver`),
  ],
  ['stacked-3-2', 'one link cut', ({ members }) => [`! cut ${members[0]} ${members[1]}`]],
  [
    'stacked-3-2',
    'kubectl past the load balancer',
    ({ servers }) => [`$ sed -i 's/lb:6443/${servers[0]}:6443/' .kube/config`],
  ],
  ['stacked-1-2', 'a worker off', ({ workers }) => [off(workers[0]), '! wait 50s']],
  ['stacked-2-2', 'no fault', () => []],
  [
    'external-3-3-2',
    'a member and two nodes off',
    ({ members, servers }) => [members[0], ...servers.slice(1)].map(off),
  ],
  ['stacked-3-2-vip', 'no fault', () => []],
  ['stacked-3-2-vip', 'no standby HAProxy', () => ['! stop lb-2 haproxy']],
  ['etcd-1', 'no fault', () => []],
  [
    'etcd-3',
    'one member in reach',
    ({ members }) => members.slice(1).map((host) => `! cut workstation ${host}`),
  ],
  ['etcd-4', 'a member stopped', ({ members }) => [`! stop ${members[0]} etcd`]],
  ['etcd-5', 'a member off', ({ members }) => [off(members[0])]],
  ['etcd-5', 'two members off', ({ members }) => members.slice(3).map(off)],
];

function open(cluster: string, seed: number): LabDriver {
  const lab = new LabDriver();
  lab.run(`! open playground/${cluster} ${seed}`);
  return lab;
}

function isAnswered(lab: LabDriver, client: Client): boolean {
  const results = Array.from({ length: REQUESTS }, (_, n) => client(n));
  lab.run('! wait 1s');
  return results.some(({ isOk }) => isOk);
}

function works(lab: LabDriver, subject: string): boolean {
  const { cluster } = lab;
  if (subject !== 'etcd')
    return isAnswered(lab, (subject === SHOP ? shopClient : apiClient)(cluster));
  if (cluster.topology.profile === 'etcd') return isAnswered(lab, etcdClient(cluster));
  return hostsOf(cluster.topology, 0)
    .members.filter((host) => cluster.machine(host).isOn)
    .some((host) => lab.run(`$ ssh ${host} etcdctl --command-timeout=1s put a b`).includes('OK'));
}

/** Whether the app stops within a minute, or heartbeats resume and Why? takes its forecast back. */
function followForecast(lab: LabDriver): 'stopped' | 'resumed' | 'neither' {
  for (let seconds = 0; seconds < 60; seconds += 5) {
    if (!works(lab, SHOP)) return 'stopped';
    if (!lab.why({ subject: SHOP }).wouldStop?.text.startsWith(ENDING)) return 'resumed';
    lab.run('! wait 5s');
  }
  return 'neither';
}

/** Seconds before the question, and after a host's loss. The longer let the node controller act. */
const BRIEF_WAITS = { beforeS: 15, afterS: 12 };
const FULL_WAITS = { beforeS: 45, afterS: 60 };
const runs = [
  [...SCENARIOS[0]!, BRIEF_WAITS] as const,
  ...SCENARIOS.map((scenario) => [...scenario, FULL_WAITS] as const),
];

test.each(sampled(runs, { ci: 1 }))(
  'only the named hosts stop %s with %s',
  async (cluster, state, listLines, { afterS, beforeS }) => {
    const seed = freshSeed(`${cluster} ${state}`);
    const lab = open(cluster, seed);
    const { topology } = lab.cluster;
    const isEtcd = topology.profile === 'etcd';
    lab.run(isEtcd ? '! wait 5s' : `$ ${DEPLOY_SHOP}`);
    for (const line of listLines(hostsOf(topology, seed))) lab.run(line);
    lab.run(`! wait ${beforeS}s`);
    const recording = structuredClone(lab.session.recording(0));
    const answers = (isEtcd ? ['etcd'] : ['api', 'etcd', SHOP]).map((subject) =>
      lab.why({ subject }),
    );
    const story = answers.flatMap((answer) => formatWhy(answer)).join('\n');
    const working = answers.filter(({ query }) => works(lab, query.subject));
    expect(working.length, story).toBeGreaterThan(0);
    expect(
      answers.filter(({ outcome }) => outcome === 'working'),
      story,
    ).toEqual(working);
    for (const { evidence } of working.flatMap(({ links }) => links)) {
      if (evidence) expect(lab.run(`$ ${evidence.command}`).join('\n')).toContain(evidence.shows);
    }

    // No host's loss can be blamed for an app that's about to stop anyway.
    const lasting = working.filter(({ wouldStop }) => !wouldStop!.text.startsWith(ENDING));
    for (const { name, role } of topology.machines) {
      if (role === 'workstation' || !lab.cluster.machine(name).isOn) continue;
      const replay = open(cluster, seed);
      await playRecord(replay.session, recording);
      replay.run(off(name));
      replay.run(`! wait ${afterS}s`);
      for (const { query, wouldStop } of lasting) {
        const isStopped = !works(replay, query.subject);
        expect(wouldStop!.hosts.includes(name), `${query.subject} without ${name}\n${story}`).toBe(
          isStopped,
        );
      }
    }
    if (lasting.length < working.length) expect(followForecast(lab), story).not.toBe('neither');
  },
);

test.each(sampled(['kubelets']))('an app won’t outlast its %s', () => {
  const lab = open('stacked-1-2', 0);
  for (const line of [`$ ${DEPLOY_SHOP}`, '! stop worker-1 kubelet']) lab.run(line);
  expect(lab.why({ subject: SHOP }).wouldStop!.text).not.toContain(ENDING);
  expect(lab.why({ subject: SHOP }).wouldStop!.text).toContain(
    'The loss of worker-2. Unless heartbeats from worker-1 resume,',
  );
  lab.run('! stop worker-2 kubelet');
  expect(lab.why({ subject: SHOP }).wouldStop!.text).toContain(ENDING);
  expect(followForecast(lab)).toBe('stopped');
});

// With this seed, cp-2 gets worker-1's heartbeats, and only the other requests of worker-2.
test.each([3388747666])('heartbeats have their own connection, with the seed %i', (seed) => {
  const lab = open('stacked-3-2', seed);
  for (const line of [`$ ${DEPLOY_SHOP}`, '! cut cp-2 cp-3', '! wait 40s']) lab.run(line);
  const ask = (subject: string): string => formatWhy(lab.why({ subject })).join('\n');
  expect(ask('worker-2/kubelet')).toContain('through the load balancer leads to cp-2');
  expect(ask('worker-2/kubelet')).toContain('but some of its requests to the API fail');
  expect(ask('node/worker-1')).toContain('its heartbeats have stopped');
  expect(ask('node/worker-2')).not.toContain('heartbeats');
  expect(ask(SHOP)).toContain('No heartbeats arrive from worker-1, but');
  expect(lab.why({ subject: SHOP }).wouldStop!.hosts).toEqual([]);
  lab.run('! wait 20s');
  const nodes = lab.run('$ kubectl get nodes').join('\n');
  expect(nodes).toMatch(/worker-1 +NotReady.*\nworker-2 +Ready/);
});

// With this seed, cp-2 gets both workers' heartbeats, but not worker-1's other requests.
test.each([2415176661])(
  'a kubelet without heartbeats can keep its pods ready, with the seed %i',
  (seed) => {
    const lab = open('stacked-3-2', seed);
    for (const line of [`$ ${DEPLOY_SHOP}`, '! cut cp-1 cp-2', '! wait 45s']) lab.run(line);
    expect(lab.why({ subject: SHOP }).wouldStop!.text).toMatch(
      /^No single host failure would stop it/,
    );
    for (const line of [off('worker-2'), '! wait 30s']) lab.run(line);
    expect(lab.run('$ kubectl get node worker-1').join('\n')).toContain('NotReady');
    expect(works(lab, SHOP)).toBe(true);
  },
);

test.each(['cp-1'])('stale rules on %s outlast a lost node', (host) => {
  const lab = open('stacked-1-2', 0);
  const forecast = (): string => lab.why({ subject: SHOP }).wouldStop!.text;
  lab.run(`$ ${DEPLOY_SHOP}`);
  expect(forecast()).toContain('until it’s marked NotReady');
  lab.run(`$ ssh ${host} pkill -STOP -x kube-proxy`);
  expect(forecast()).toContain('some requests would keep failing');
});

test.each(sampled(['publishNotReadyAddresses']))('a silent node keeps serving with %s', (field) => {
  const lab = open('stacked-1-2', 0);
  const patch = `$ kubectl patch service shop -p '{"spec":{"${field}":true}}'`;
  for (const line of [`$ ${DEPLOY_SHOP}`, patch, '! stop worker-2 kubelet']) lab.run(line);
  expect(lab.why({ subject: SHOP }).wouldStop!.hosts).toEqual([]);
  for (const line of [off('worker-1'), '! wait 70s']) lab.run(line);
  expect(works(lab, SHOP)).toBe(true);
});

const RECOVERIES = [
  ['would come back in about 6 minutes', '$ true'],
  ['no scheduler would be active', '! stop cp-1 kube-scheduler'],
  ['none can take its pods', '$ kubectl cordon worker-1 worker-2'],
] as const;

test.each(sampled(RECOVERIES))('a lone replica: %s', (forecast, line) => {
  const lab = open('stacked-1-2', 0);
  for (const one of [`$ ${DEPLOY_SHOP}`, ONE_REPLICA, line, '! wait 30s']) lab.run(one);
  const { hosts, text } = lab.why({ subject: SHOP }).wouldStop!;
  expect(text).toContain(forecast);
  lab.run(off(hosts[0]));
  lab.run('! wait 330s');
  expect(works(lab, SHOP)).toBe(false);
  lab.run('! wait 60s');
  expect(works(lab, SHOP)).toBe(text.includes('would come back'));
});
