import type { MachineSnapshot, Scene } from '../../../../labs/host/protocol/protocol.ts';
import { formatReason } from '../../../../labs/observers/account/wording.ts';
import { powerAction } from '../actions/host-actions.ts';
import { partitionActions } from '../actions/network-actions.ts';
import { connectionFacts } from './connection.ts';
import { badValue, fact, hostLink, type Details } from './details.ts';
import { COMPONENT_SUMMARIES } from './summary-table.ts';

export function kubectlDetails(scene: Scene, machine: MachineSnapshot): Details {
  const host = machine.name;
  return {
    status: machine.isOn ? { text: 'client' } : badValue('powered off'),
    summary: COMPONENT_SUMMARIES.kubectl,
    ...(machine.isOn && explainProblem(scene)),
    facts: [fact('Host', hostLink(host)), ...connectionFacts(scene, { host, name: 'kubectl' })],
    command: 'kubectl cluster-info',
    actions: [powerAction(machine), ...partitionActions(scene, host)],
  };
}

/** Explains the words in kubectl's box: see diagram/appearance/kubectl.ts. */
function explainProblem({
  cluster,
  health,
}: Scene): Pick<Details, 'status' | 'summary'> | undefined {
  if (!cluster) return undefined;
  const call = cluster.connections.find(({ from }) => from.name === 'kubectl');
  if (!call) {
    return {
      status: { text: 'no kubeconfig' },
      summary: 'kubectl needs a kubeconfig to tell it where the API server is.',
    };
  }
  if (call.status === 'blocked' || call.status === 'failing') {
    const { host, name } = call.to;
    const outage =
      name === 'haproxy'
        ? `the load balancer on ${host} is unavailable or has no healthy API server behind it`
        : `the API server on ${host} is unavailable`;
    const cause = call.status === 'blocked' ? `the network drops its packets to ${host}` : outage;
    return {
      status: badValue('no API'),
      summary: `kubectl can’t use the Kubernetes API, because ${cause}.`,
    };
  }
  const level = health?.api?.level;
  const reason = formatReason(health?.api);
  if (reason && (level === 'down' || level === 'partial')) {
    const [status, share] = level === 'down' ? ['no API', 'All'] : ['some requests fail', 'Some'];
    return { status: badValue(status), summary: `${share} of kubectl’s requests fail: ${reason}.` };
  }
  if (!cluster.components.some(({ problem }) => problem === 'NOSPACE')) return undefined;
  return {
    status: badValue('no new data'),
    summary: 'kubectl can read objects but can’t create or update them, because etcd is full.',
  };
}
