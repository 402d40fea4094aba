import type { ClusterState } from '../../../../labs/host/protocol/protocol.ts';
import { WORKSTATION } from '../actions/action.ts';
import { badValue, fact, hostLink, type Details } from './details.ts';

export function programDetails({ programs }: ClusterState, name: string): Details | undefined {
  const program = programs?.find((one) => one.name === name);
  if (!program) return undefined;
  const { isExternal, lastError, lastWrite, status, watches, writes } = program;
  return {
    status: status === 'running' ? { text: status } : badValue(status),
    summary:
      'Your program. Like the built-in controllers, it only reads and writes objects through the ' +
      'API server. Its output appears in the terminal that started it.',
    facts: [
      fact('Runs on', isExternal ? 'Node.js, outside the lab' : hostLink(WORKSTATION)),
      fact('Watches', ...(watches.length > 0 ? watches : ['nothing'])),
      fact('Writes', String(writes)),
      fact('Last write', lastWrite),
      fact('Last error', lastError && badValue(lastError)),
    ],
    command: isExternal ? 'kubectl cluster-info' : 'pgrep -a node',
    actions: [],
  };
}
