/*
 * The labs whose real results are recorded for tests/fidelity/real-cluster/, which replays them on
 * the simulator. A comparison has no verdict of its own, so it goes on after any failure.
 */
import { splitChange } from '../../labs/incidents/incident.ts';
import { findIncident } from '../../labs/incidents/index.ts';
import { asLine, type Action } from '../../labs/topology/action.ts';
import { deployShop, STOREFRONT_PORT, topologyOf } from '../../labs/incidents/shop.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { withSetup, type TopologySpec } from '../../labs/topology/spec.ts';
import { comparedLabs } from '../../src/tested/compared-labs.ts';
import type { Procedure, Stage } from '../../src/tested/procedure.ts';
import { readChapters } from '../lessons/chapter-text.ts';

type Entry = Action | { readonly text: string; readonly prints: string };

const CHAPTERS = Object.keys(comparedLabs).filter((page) => !page.startsWith('essentials/'));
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
/** For the chapters' commands that the real hosts can't run. */
const STAND_INS: Readonly<Record<string, Entry>> = {
  // They have no crictl, so these act on the container's process.
  "ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'": 'ssh worker-1 pkill nginx',
  'ssh cp-1 crictl ps --name kube-apiserver': {
    text: 'ssh cp-1 pgrep -l kube-apiserver',
    prints: 'kube-apiserver',
  },
  // Only nodes have a route to pod IPs.
  "curl -s $(kubectl get pods -l app=shop -o jsonpath='{.items[*].status.podIP}') | grep title": {
    text:
      'ssh worker-2 curl -sS -m 5 $(kubectl get pods -l app=shop ' +
      "--field-selector=spec.nodeName=worker-1 -o jsonpath='{.items[0].status.podIP}')",
    prints: 'Welcome to nginx',
  },
};
/** By chapter. A real run's CoreDNS pods are on the workers, where they would take CPU requests. */
const SETUPS: Readonly<Record<string, string>> = {
  scheduler: 'kubectl -n kube-system scale deployment coredns --replicas=0',
};
/** A real etcd pod can take longer to be replaced than the chapter's solution sleeps. */
const AWAIT_NEW_QUOTA =
  "timeout 300 sh -c 'until ssh cp-1 pgrep -a etcd | grep quota; do sleep 2; done; " +
  "until kubectl get --raw /readyz --request-timeout=5s; do sleep 2; done' > /dev/null 2>&1";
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
  const { topology } = findLesson(lab)!;
  return compare(
    SETUPS[name] ? withSetup(topology, SETUPS[name]) : topology,
    actions.flatMap((action): Entry[] => {
      if ('fault' in action) return [action.fault];
      const { command, fails, prints = '' } = action.run;
      const own = STAND_INS[command] ?? { text: command, prints: fails ?? prints };
      return command.includes('--quota-backend-bytes') ? [own, AWAIT_NEW_QUOTA] : [own];
    }),
  );
}

function ofSolutions(id: string): Procedure {
  const { topology, words } = findLesson(id)!;
  const solutions = words.steps.flatMap(({ solution }) => solution as readonly Entry[]);
  return compare(withSetup(topology, AWAIT_PODS), solutions);
}

function ofIncident(id: string): Procedure {
  const incident = findIncident(id)!;
  const found = incident.causes.find((one) => one.id === CAUSES[id])!;
  const filledIn = JSON.stringify(found).replaceAll('{host}', found.hosts?.[0] ?? '');
  const { evidence, fix, inject, pageAfterSeconds } = JSON.parse(filledIn) as typeof found;
  return compare(withSetup(topologyOf(incident), ...deployShop, ...(incident.setup ?? [])), [
    ...inject.map((change) => splitChange(change).run),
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

function compare(topology: TopologySpec, list: readonly Entry[]): Procedure {
  const actions: Stage['actions'] = list.map((entry) => {
    const action = typeof entry === 'object' && 'prints' in entry ? entry : asLine(entry);
    if (typeof action === 'object' && 'kind' in action) return { line: 1, fault: action };
    const command = typeof action === 'string' ? { text: action } : action;
    return { line: 1, host: 'workstation', mayFail: true, ...command };
  });
  return { topology, text: '', setup: [], stages: [{ title: 'Recorded', actions, checks: [] }] };
}
