/* A cluster whose requests have a cost, with the manifests of the clients that overload it. */
import type { ApiServerView } from '../../../../labs/cluster/apiserver/apiserver.ts';
import type { Process } from '../../../../labs/cluster/kernel/index.ts';
import { openSession } from '../../../../labs/host/open-session.ts';
import type { Session } from '../../../../labs/host/session.ts';
import * as clients from '../../../../labs/lessons/kit/manifests/api-clients.ts';
import { findLesson } from '../../../../labs/lessons/index.ts';
import { machinesOf, stackedTopology, withFiles } from '../../../../labs/topology/spec.ts';
import { withListCost } from '../../../../labs/topology/with-list-cost.ts';
import { shell } from '../../../observers/observed-lab.ts';

const files = {
  'flood.yaml': clients.nodeAgentManifest(),
  'fixed.yaml': clients.nodeAgentManifest([...clients.FLOOD_ARGS, clients.OWN_NODE_ARG]),
  'contain.yaml': clients.containmentManifest(),
  'hot-loop.yaml': clients.podReporterManifest({ reports: 2 }),
};

export function openFloodLab(seed: string, controlPlanes = 3, workers = 2): Promise<Session> {
  const topology = withFiles(withListCost(stackedTopology(controlPlanes, workers)), files);
  return openSession({ lesson: { ...findLesson('playground/stacked-3-2')!, topology }, seed });
}

/** Retries, because the API server may die in the middle of the request. */
export function apply(session: Session, file: keyof typeof files): void {
  shell(session, `until kubectl apply -f ~/${file}; do sleep 1; done`);
}

/** The API server process of each control plane node, if it's running. */
export function apiServers({ cluster }: Session): (Process | undefined)[] {
  return machinesOf(cluster.topology, 'control-plane').map(({ name }) =>
    [...cluster.machine(name).processes.values()].find(({ argv }) =>
      argv[0]?.endsWith('kube-apiserver'),
    ),
  );
}

export function apiServerViews(session: Session): ApiServerView[] {
  return apiServers(session).flatMap((one) => (one?.view ? [one.view() as ApiServerView] : []));
}

/** How many simulated seconds a command takes, to the next tenth. */
export function secondsOf(session: Session, line: string): number {
  const startUs = session.nowUs;
  shell(session, line);
  return (session.nowUs - startUs) / 1_000_000;
}
