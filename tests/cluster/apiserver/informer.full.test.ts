import { describe, expect, it } from 'vitest';
import {
  configMapKind,
  leaseKind,
  type ConfigMap,
  type Lease,
} from '../../../labs/cluster/api/index.ts';
import { Informer } from '../../../labs/cluster/client/informer/informer.ts';
import { LeaderElector } from '../../../labs/cluster/client/leader-election/leader-election.ts';
import { ResourceClient } from '../../../labs/cluster/client/rest/resource.ts';
import { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import { SECOND, sleep, type Process, type Task } from '../../../labs/cluster/kernel/index.ts';
import { ApiLab } from './harness.ts';

const maps = '/api/v1/namespaces/default/configmaps';

/** Starts `work` in a process on the workstation, with an admin client. */
function spawn(lab: ApiLab, work: (client: RestClient, process: Process) => Task<void>): Process {
  return lab.workstation.spawn({
    argv: ['client'],
    streams: [],
    program: function* (process): Task<number> {
      yield* work(new RestClient(process, lab.config('admin', lab.node)), process);
      return 0;
    },
  });
}

describe('an informer', () => {
  it('receives changes, including across an API server restart', () => {
    const lab = new ApiLab('informer').start();
    lab.request('POST', maps, { body: { metadata: { name: 'a' } } });
    const received: string[] = [];
    let informer: Informer<ConfigMap> | undefined;
    spawn(lab, function* (client, process): Task<void> {
      informer = new Informer(process, client, configMapKind, { namespace: 'default' });
      informer.onEvent({
        onAdd: ({ metadata }) => received.push(`+${metadata.name}`),
        onUpdate: (_old, { metadata }) => received.push(`~${metadata.name}`),
        onDelete: ({ metadata }) => received.push(`-${metadata.name}`),
      });
      yield* informer.synced();
      yield* sleep(1_000_000 * SECOND);
    });
    lab.run(1);
    lab.request('POST', maps, { body: { metadata: { name: 'b' } } });
    lab.request('PUT', `${maps}/a`, { body: { metadata: { name: 'a' }, data: { x: 'y' } } });
    lab.request('DELETE', `${maps}/b`);
    lab.run(1);
    expect(received).toEqual(['+a', '+b', '~a', '-b']);
    lab.node.apiserver!.signal('SIGKILL');
    lab.run(5);
    lab.startApiserver();
    lab.runUntil(() => lab.view(lab.node)?.isReady === true);
    lab.request('POST', maps, { body: { metadata: { name: 'c' } } });
    lab.run(20);
    expect(received).toEqual(['+a', '+b', '~a', '-b', '+c']);
    expect(informer?.lister.list().map(({ metadata }) => metadata.name)).toEqual(['a', 'c']);
  });
});

describe('an index', () => {
  const colorKey = ({ data }: ConfigMap): string | undefined => data?.['color'];

  it('tracks updates and deletions, and a lister filters by namespace', () => {
    const lab = new ApiLab('index').start();
    const make = (name: string, color: string, namespace = 'default'): unknown => {
      const path = `/api/v1/namespaces/${namespace}/configmaps`;
      return lab.request('POST', path, { body: { metadata: { name }, data: { color } } });
    };
    make('z', 'blue');
    make('b', 'red', 'kube-system');
    let informer: Informer<ConfigMap> | undefined;
    spawn(lab, function* (client, process): Task<void> {
      informer = new Informer(process, client, configMapKind);
      yield* informer.synced();
      // The index is added after the cache already holds objects.
      informer.indexedBy(colorKey);
      yield* sleep(1_000_000 * SECOND);
    });
    lab.run(1);
    const names = (found?: readonly ConfigMap[]): unknown =>
      found?.map(({ metadata }) => metadata.name);
    const having = (color: string): unknown => names(informer?.byIndex(colorKey, color));
    make('a', 'blue');
    make('c', 'red');
    lab.run(1);
    expect([having('blue'), having('red')]).toEqual([
      ['z', 'a'],
      ['b', 'c'],
    ]);
    lab.request('PUT', `${maps}/a`, { body: { metadata: { name: 'a' }, data: { color: 'red' } } });
    lab.request('PUT', `${maps}/z`, { body: { metadata: { name: 'z' } } });
    lab.request('DELETE', `${maps}/c`);
    lab.run(1);
    expect([having('blue'), having('red')]).toEqual([[], ['b', 'a']]);
    expect(names(informer?.lister.list('default'))).toEqual(['a', 'z']);
    expect(() => informer?.byIndex(() => 'red', 'red')).toThrow('does not exist');
  });
});

/** Starts a ConfigMap informer on the first API server, and records its adds and deletes. */
function listen(lab: ApiLab): string[] {
  const received: string[] = [];
  spawn(lab, function* (client, process): Task<void> {
    const informer = new Informer(process, client, configMapKind, { namespace: 'default' });
    informer.onEvent({
      onAdd: ({ metadata }) => received.push(`+${metadata.name}`),
      onDelete: ({ metadata }) => received.push(`-${metadata.name}`),
    });
    yield* informer.synced();
    yield* sleep(1_000_000 * SECOND);
  });
  lab.run(1);
  return received;
}

describe('an informer after an outage', () => {
  /** The last column is how many seconds the outage continues after the writes. */
  it.each([
    ['its API server is down', 'apiserver', 30],
    ['its server’s etcd member is down, and history is compacted', 'etcd', 900],
  ] as const)('catches up on changes that it missed while %s', (_why, part, seconds) => {
    const lab = new ApiLab(`missed ${part}`, 3).start();
    const [first, second] = lab.nodes;
    const at = { node: second! };
    const make = (name: string): unknown =>
      lab.request('POST', maps, { body: { metadata: { name } }, ...at });
    make('a');
    make('c');
    const received = listen(lab);
    first![part]!.signal('SIGKILL');
    lab.run(5);
    lab.request('DELETE', `${maps}/a`, at);
    make('b');
    lab.request('DELETE', `${maps}/c`, at);
    make('c');
    lab.run(seconds);
    expect(received).toEqual(['+a', '+c']);
    if (part === 'etcd') lab.startEtcd(first!);
    else lab.startApiserver(first!);
    lab.run(300);
    expect(received.toSorted()).toEqual(['+a', '+b', '+c', '+c', '-a', '-c']);
  });
});

describe('leader election', () => {
  it('fails over within 20 s after the leader is killed', () => {
    const lab = new ApiLab('election').start();
    const holders: string[] = [];
    const candidate = (identity: string): Process =>
      spawn(lab, function* (client, process): Task<void> {
        const leases = new ResourceClient(client, leaseKind, 'kube-system', 5 * SECOND);
        const lock = { leases, namespace: 'kube-system', name: 'lock', identity };
        const elector = new LeaderElector(process, lock);
        yield* elector.acquire();
        holders.push(identity);
        yield* elector.renew();
        holders.push(`${identity} lost it`);
      });
    const first = candidate('one');
    lab.run(1);
    candidate('two');
    lab.run(30);
    expect(holders).toEqual(['one']);
    first.signal('SIGKILL');
    const diedUs = lab.kernel.nowUs;
    lab.runUntil(() => holders.length > 1);
    const seconds = (lab.kernel.nowUs - diedUs) / SECOND;
    expect(seconds).toBeGreaterThan(12.9);
    expect(seconds).toBeLessThan(20);
    expect(holders).toEqual(['one', 'two']);
    const path = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/lock';
    const lease = JSON.parse(lab.request('GET', path).body) as Lease;
    expect(lease.spec).toMatchObject({ holderIdentity: 'two', leaseTransitions: 1 });
    lab.node.apiserver!.signal('SIGKILL');
    lab.runUntil(() => holders.length > 2);
    expect(holders.at(-1)).toBe('two lost it');
  });
});
