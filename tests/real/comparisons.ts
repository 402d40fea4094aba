/*
 * The labs whose real results are recorded for tests/fidelity/real-cluster/, which replays them on
 * the simulator. A comparison has no verdict of its own, so it goes on after any failure.
 */
import { findIncident } from '../../labs/incidents/index.ts';
import { deployShop, STOREFRONT_PORT, topologyOf } from '../../labs/incidents/shop.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import type { Fault } from '../../labs/topology/fault.ts';
import { withSetup, type TopologySpec } from '../../labs/topology/spec.ts';
import type { Procedure, Stage } from '../../src/tested/procedure.ts';
import { readChapters } from '../lessons/chapter-text.ts';

type Action = string | Fault | { readonly text: string; readonly prints: string };

const CHAPTERS = ['stacked', 'external', 'backup'];
const ESSENTIALS = 'control-plane worker-nodes single-node stacked five-nodes external'.split(' ');
/** One cause of each incident. */
const CAUSES: Readonly<Record<string, string>> = {
  'admin-forbidden': 'binding-deleted',
  'api-down-after-storage-outage': 'two-members-lost',
  'control-plane-node-not-ready': 'one-way-partition',
  'kubectl-down': 'wrong-etcd-port',
  'kubectl-fails-at-random': 'tcp-check',
  'kubectl-then-dns': 'rebooted-during-outage',
  'logs-and-exec-fail': 'no-client-certificate',
  'no-new-pods': 'etcd-quota',
  'pods-pending': 'scheduler-typo',
  'scale-up-ignored': 'missing-kubeconfig',
};
const PAGE_AFTER_SECONDS = 90;
/** The pods of a new lab are ready when it opens. */
const AWAIT_PODS = 'kubectl wait --for=condition=Available deployments --all --timeout=3m';
const AWAIT_RECOVERY =
  "timeout 420 sh -c 'until kubectl rollout restart deployment/shop --request-timeout=5s; " +
  "do sleep 2; done; until kubectl rollout status deployment/shop; do sleep 2; done' " +
  '> /dev/null 2>&1';

/** By the name of the recording. */
export const comparisons = new Map<string, () => Procedure>([
  ...CHAPTERS.map((name) => [name, () => ofChapter(name)] as const),
  ...ESSENTIALS.map((name) => `essentials-${name}`).map(
    (id) => [id, () => ofSolutions(id)] as const,
  ),
  ...Object.keys(CAUSES).map((id) => [`incident-${id}`, () => ofIncident(id)] as const),
]);

function ofChapter(name: string): Procedure {
  const { actions, lab } = readChapters().find((chapter) => chapter.name === name)!;
  return compare(
    findLesson(lab)!.topology,
    actions.map((action) => {
      if ('fault' in action) return action.fault;
      const { command, fails, prints = '' } = action.run;
      return { text: command, prints: fails ?? prints };
    }),
  );
}

function ofSolutions(id: string): Procedure {
  const { topology, words } = findLesson(id)!;
  const solutions = words.steps.flatMap(({ solution }) => solution as readonly Action[]);
  return compare(withSetup(topology, AWAIT_PODS), solutions);
}

function ofIncident(id: string): Procedure {
  const incident = findIncident(id)!;
  const found = incident.causes.find((one) => one.id === CAUSES[id])!;
  const filledIn = JSON.stringify(found).replaceAll('{host}', found.hosts?.[0] ?? '');
  const { evidence, fix, inject, pageAfterSeconds } = JSON.parse(filledIn) as typeof found;
  return compare(withSetup(topologyOf(incident), ...deployShop, ...(incident.setup ?? [])), [
    ...inject.map(({ run }) => run),
    `sleep ${pageAfterSeconds ?? PAGE_AFTER_SECONDS}`,
    `curl -fs -m 5 -o /dev/null worker-1:${STOREFRONT_PORT}`,
    ...evidence.flatMap(({ run, shows }) => {
      const text = withoutCrictl(run);
      return text === undefined ? [] : [{ text, prints: shows }];
    }),
    ...fix,
    AWAIT_RECOVERY,
  ]);
}

/** The real hosts have no crictl, but both kinds have the containers' log files. */
function withoutCrictl(line: string): string | undefined {
  const [, host, name] = /^ssh (\S+) .*crictl logs.*--name (\S+)/.exec(line) ?? [];
  if (name !== undefined) return `ssh ${host} 'cat /var/log/pods/kube-system_${name}-*/*/*.log'`;
  return line.includes('crictl') ? undefined : line;
}

function compare(topology: TopologySpec, list: readonly Action[]): Procedure {
  const actions: Stage['actions'] = list.map((action) => {
    if (typeof action === 'object' && 'kind' in action) return { line: 1, fault: action };
    const command = typeof action === 'string' ? { text: action } : action;
    return { line: 1, host: 'workstation', mayFail: true, ...command };
  });
  return { topology, text: '', setup: [], stages: [{ title: 'Recorded', actions, checks: [] }] };
}
