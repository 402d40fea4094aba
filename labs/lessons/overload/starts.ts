import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, type Start } from '../kit/starts/starts.ts';
import { AGENT, countAgents, findAgent, findReporter, hasHotLoop, mayListPods } from './clients.ts';
import { findCollateral, findLeak, isUnrestricted, type Client } from './containment.ts';

/** During the flood, any request can fail because its API server dies. */
export function retried(command: string): string {
  return `for try in $(seq 20); do ${command} && break; sleep 3; done`;
}

const DELETE_ALL = 'kubectl delete flowschemas,prioritylevelconfigurations --all';
/** The API servers recreate the defaults within a minute. */
const RESET = `${retried(DELETE_ALL)}; sleep 65`;

export function withDefaults(...clients: Client[]): Start {
  return ensure(
    (view) => !findCollateral(view) && clients.every((client) => isUnrestricted(view, client)),
    RESET,
  );
}

/** Deletes the workload first, because `apply` would keep the fields that the reader added. */
function reinstall(workload: string, file: string): string {
  const remove = retried(`kubectl delete ${workload} --ignore-not-found`);
  return `${remove}; ${retried(`kubectl apply -f ${file}`)}; sleep 20`;
}

function isFlooding(view: LabView): boolean {
  const { all, fixed } = countAgents(view);
  return findAgent(view) !== undefined && all > fixed && mayListPods(view, 'node-agent');
}

export const flooding = ensure(
  isFlooding,
  reinstall('ds node-agent -n monitoring', 'node-agent.yaml'),
);

export const notOverloaded = ensure(
  (view) => !isFlooding(view) || !findLeak(view, AGENT),
  `${retried('kubectl apply -f contain.yaml')}; sleep 60`,
);

export const hotLoop = ensure(
  (view) => {
    const pod = findReporter(view);
    return pod !== undefined && hasHotLoop(pod) && mayListPods(view, 'pod-reporter');
  },
  reinstall('deploy pod-reporter -n kube-system', 'addons.yaml'),
);

/** Contains the agent first, so that installing it crashes nothing. */
export const installed = ensure(
  (view) => findAgent(view) !== undefined,
  `${retried('kubectl apply -f contain.yaml -f node-agent.yaml')}; sleep 20`,
);
