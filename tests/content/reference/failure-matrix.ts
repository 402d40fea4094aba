/* Reads the failure matrix from its page and reproduces its cells in the simulator. */
import { PlaygroundShell } from './playground-shell.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

interface Layout {
  readonly topology: string;
  readonly nodes: readonly string[];
  readonly members: readonly string[];
}

/** Long enough for the elections and the load balancer's health checks. */
const FAILOVER_S = 25;
/**
 * A failover, plus the 50 s until an unresponsive worker's pods are removed from their Services.
 */
const SILENT_WORKER_S = 85;
/** A Service picks a replica at random, so it takes several requests to reach both. */
const REQUESTS = 16;

const hosts = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, at) => `${prefix}-${at + 1}`);

const stacked = (count: number): Layout => ({
  topology: `stacked-${count}-2`,
  nodes: hosts('cp', count),
  members: hosts('cp', count),
});

export const layouts: Readonly<Record<string, Layout>> = {
  Single: stacked(1),
  '3 stacked': stacked(3),
  '5 stacked': stacked(5),
  External: { topology: 'external-3-3-2', nodes: hosts('cp', 3), members: hosts('etcd', 3) },
};

/** The published cells, by column heading and then by row heading. */
export function readMatrix(): Record<string, Record<string, string>> {
  const section = readPageSource('reference/choosing-a-topology')
    .split('## Failure matrix')[1]!
    .split('\n## ')[0]!;
  const [header, , ...rows] = section
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .map((line) => line.split('|').map((cell) => cell.replaceAll('*', '').trim()));
  const column = (at: number): Record<string, string> =>
    Object.fromEntries(rows.map((row) => [row[1]!, row[at]!]));
  return Object.fromEntries(header!.slice(2, -1).map((name, at) => [name, column(at + 2)]));
}

/** Simulates the given rows of one column, and returns what each cell should say. */
export function simulate(column: string, rows: readonly string[]): Record<string, string> {
  const layout = layouts[column]!;
  const cells: Record<string, string> = {};
  let cluster: PlaygroundShell | undefined;
  let applied: readonly string[] = [];
  for (const row of rows) {
    const faults = faultsOf(row, layout);
    if (faults === undefined) {
      cells[row] = 'n/a';
      continue;
    }
    // Booting is slow, so a row that only adds faults continues with the previous row's cluster.
    // A lost worker is the exception: its pod may have left the Service while the API was up.
    const carriesOver = (fault: string): boolean => faults.includes(fault) && !/worker/.test(fault);
    if (!cluster || !applied.every(carriesOver)) {
      cluster = openWithWorkload(layout);
      applied = [];
    }
    for (const fault of faults) if (!applied.includes(fault)) cluster.apply(fault);
    applied = faults;
    const silencesWorker = faults.some((fault) => /worker|lb/.test(fault));
    cluster.apply(`wait ${silencesWorker ? SILENT_WORKER_S : FAILOVER_S}s`);
    cells[row] = observe(cluster);
  }
  return cells;
}

/** Returns undefined if the topology has nothing of that kind to lose. */
function faultsOf(row: string, { nodes, members }: Layout): string[] | undefined {
  const powerOff = (host: string): string => `power-off ${host}`;
  const count = Number.parseInt(row);
  if (/^\d control-plane nodes?$/.test(row)) {
    return count > nodes.length ? undefined : nodes.slice(0, count).map(powerOff);
  }
  if (/^\d etcd members?$/.test(row)) {
    if (count > members.length) return undefined;
    return members.slice(0, count).map((host) => `stop ${host} etcd`);
  }
  // The lab always has a load balancer, but a real single-node cluster doesn't need one.
  if (row === 'The only load balancer') return nodes.length > 1 ? [powerOff('lb')] : undefined;
  const zones = Number(/^1 of (\d) zones$/.exec(row)?.[1]);
  if (!zones) throw new Error(`no faults are defined for the row '${row}'`);
  const largestShare = (all: readonly string[]): string[] =>
    all.slice(0, Math.ceil(all.length / zones));
  return [...new Set([...largestShare(nodes), ...largestShare(members), 'worker-1'])].map(powerOff);
}

function openWithWorkload({ topology }: Layout): PlaygroundShell {
  const cluster = new PlaygroundShell(topology);
  cluster.run('kubectl create deployment shop --image=nginx --replicas=2');
  cluster.run('kubectl expose deployment shop --port=80');
  cluster.run('kubectl rollout status deployment/shop');
  const pods = cluster.run('kubectl get pods -l app=shop -o wide');
  if (!pods.includes('worker-1') || !pods.includes('worker-2')) {
    throw new Error(`expected one replica on each worker:\n${pods}`);
  }
  const address = cluster.run('kubectl get service shop -o jsonpath="{.spec.clusterIP}"; echo');
  cluster.run(`SHOP=${address}`, 'worker-2');
  return cluster;
}

function observe(cluster: PlaygroundShell): string {
  const write = 'kubectl annotate service shop probe=$RANDOM --overwrite --request-timeout=5s';
  const canWrite = cluster.attempt(write).code === 0;
  const served = Array.from({ length: REQUESTS }, () =>
    cluster.attempt('curl -fsS -m 0.2 -o /dev/null $SHOP', 'worker-2'),
  ).filter(({ code }) => code === 0).length;
  if (served === REQUESTS) return canWrite ? 'OK' : 'No API';
  if (served > 0 && !canWrite) return 'Errors';
  return `${served} of ${REQUESTS} requests served, and writes ${canWrite ? 'succeed' : 'fail'}`;
}
