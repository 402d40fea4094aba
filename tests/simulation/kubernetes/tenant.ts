import { namespaceKind } from '../../../labs/cluster/api/index.ts';
import { restConfigOf } from '../../../labs/cluster/client/rest/kubeconfig.ts';
import { ResourceClient } from '../../../labs/cluster/client/rest/resource.ts';
import { RestClient } from '../../../labs/cluster/client/rest/rest.ts';
import {
  SECOND,
  sleep,
  type Process,
  type Program,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import { machineOf } from '../../../labs/cluster/machine/index.ts';

const TIMEOUT_US = 5 * SECOND;
const STAY_US = 2 * SECOND;

/**
 * Creates and deletes namespaces through random API servers. Each deletion makes the leading
 * controller manager finalize a namespace, so the checkers always have leader writes to examine.
 */
export function tenantProgram(servers: readonly string[], untilUs: number): Program {
  return function* (process) {
    for (let number = 1; process.nowUs < untilUs; number++) {
      yield* createAndDeleteNamespace(process, process.random.pick(servers), `tenant-${number}`);
    }
    return 0;
  };
}

function* createAndDeleteNamespace(process: Process, via: string, name: string): Task<void> {
  const server = `https://${via}:6443`;
  const config = restConfigOf(machineOf(process), '/root/.kube/config', 'tenant', { server });
  if (typeof config === 'string') throw new Error(config);
  const client = new RestClient(process, config);
  const namespaces = new ResourceClient(client, namespaceKind, undefined, TIMEOUT_US);
  yield* namespaces.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
  yield* sleep(process.random.int(0, STAY_US));
  yield* namespaces.delete(name);
  client.close();
}
