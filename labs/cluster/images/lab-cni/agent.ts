import { nodeKind } from '../../api/index.ts';
import { inClusterConfig } from '../../client/rest/in-cluster.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import { RestClient } from '../../client/rest/rest.ts';
import {
  formatRfc3339,
  never,
  SECOND,
  sleep,
  type Process,
  type Task,
} from '../../kernel/index.ts';
import { fileErrorTexts, processEnvironmentOf } from '../../machine/index.ts';

const CONFIGURATION = '/etc/cni/net.d/10-lab-cni.conflist';
const RETRY_US = 2 * SECOND;

/**
 * The node's pod CIDR may take a few tries to appear, because the controller manager assigns it
 * shortly after the node registers.
 */
const RANGE_ATTEMPTS = 5;

/** The program `/lab-cni`. Returns its exit code. */
export function* runAgent(process: Process): Task<number> {
  const { NODE_NAME: name = '' } = process.env;
  const log = (text: string) => process.warn(`${formatRfc3339(process.wallUs)} ${text}\n`);
  function* fail(why: string): Task<number> {
    yield* log(`error: ${why}`);
    return 1;
  }
  process.onSignal('SIGTERM', () => process.end({ code: 0 }));
  if (name === '') return yield* fail('NODE_NAME is not set');
  const config = inClusterConfig(process, 'lab-cni/1.0');
  if (typeof config === 'string') return yield* fail(config);
  const nodes = new ResourceClient(new RestClient(process, config), nodeKind, '', RETRY_US);
  for (let attempts = 0; attempts < RANGE_ATTEMPTS; yield* sleep(RETRY_US)) {
    const node = yield* nodes.get(name);
    if (isFailure(node)) {
      yield* log(`cannot read node "${name}", retrying: ${failureText(node)}`);
      continue;
    }
    attempts++;
    const range = node.spec?.podCIDR;
    if (!range) continue;
    const error = processEnvironmentOf(process).files.write(CONFIGURATION, configuration(range));
    if (error) return yield* fail(`write ${CONFIGURATION}: ${fileErrorTexts[error]}`);
    yield* log(`wrote ${CONFIGURATION}: pods on ${name} get addresses from ${range}`);
    yield never;
  }
  return yield* fail(
    `node "${name}" has no spec.podCIDR. The cluster needs a pod network range: ` +
      'kubeadm init --pod-network-cidr, or networking.podSubnet in its configuration file',
  );
}

function configuration(subnet: string): string {
  const ipam = { type: 'host-local', subnet, routes: [{ dst: '0.0.0.0/0' }] };
  const plugins = [
    { type: 'bridge', bridge: 'cni0', isGateway: true, ipam },
    { type: 'portmap', capabilities: { portMappings: true } },
  ];
  return `${JSON.stringify({ cniVersion: '1.0.0', name: 'lab-cni', plugins }, undefined, 2)}\n`;
}
