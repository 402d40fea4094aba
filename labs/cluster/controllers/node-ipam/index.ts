/**
 * The node IPAM controller assigns each node a pod CIDR.
 *
 * It divides `--cluster-cidr` into equal subnets, and writes one to each new Node's `spec.podCIDR`
 * in order of registration. The node keeps it for good. Until a node has one, its pod network can't
 * be set up and it isn't Ready.
 *
 * `range-set.ts` tracks which subnets are free.
 *
 * Not simulated: dual-stack IPv6 ranges, and allocation by a cloud provider.
 *
 * Source: pkg/controller/nodeipam/ipam/range_allocator.go
 */
import { nodeKind, type Node } from '../../api/index.ts';
import {
  defineController,
  unwrap,
  ReconcileError,
  type ControllerContext,
} from '../../client/controller/index.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import type { Task } from '../../kernel/index.ts';
import { RangeSet } from './range-set.ts';

const NAME = 'node-ipam-controller';
const logger = { logger: NAME };
/** Source: cidrset/cidr_set.go `ErrCIDRRangeNoCIDRsRemaining` */
const NONE_LEFT =
  'CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range';

export const nodeIpamController = defineController<Node, RangeAllocator>({
  name: NAME,
  account: 'node-controller',
  eventSource: 'cidrAllocator',
  isOn: ({ nodeRanges }) => nodeRanges !== undefined,
  for: nodeKind,
  when: ({ type, object }) => type !== 'update' || !object.spec?.podCIDR,
  onStart({ log }) {
    log.info('node_ipam_controller.go:141', 'Starting ipam controller', logger);
    log.info('range_allocator.go:177', 'Starting range CIDR allocator', logger);
  },
  createState: (context) => new RangeAllocator(context),
  reconcile: (node, { state }) => state.reconcile(node),
  reconcileKey: ({ key, state }) => state.release(key),
});

class RangeAllocator {
  readonly #context: ControllerContext;
  readonly #ranges: RangeSet;
  /** The CIDR of each node, including allocations that the Node object doesn't show yet. */
  readonly #given = new Map<string, string>();

  constructor(context: ControllerContext) {
    const { cluster, prefixLength } = context.settings.nodeRanges!;
    this.#context = context;
    this.#ranges = new RangeSet(cluster, prefixLength);
    // Mark existing nodes' CIDRs as used first, so that none is allocated twice.
    for (const node of context.informers.of(nodeKind).lister.list()) this.occupy(node);
  }

  /** Marks the node's existing pod CIDR as in use. */
  occupy({ metadata: { name = '' }, spec }: Node): void {
    const range = spec?.podCIDR;
    if (!range) return;
    this.#given.set(name, range);
    if (this.#ranges.occupy(range)) return;
    const why = `cidr ${range} is out the range of cluster cidr`;
    this.#context.log.error('range_allocator.go:135', 'Failed to occupy CIDR', why, {
      ...logger,
      node: name,
    });
  }

  release(name: string): void {
    const range = this.#given.get(name);
    this.#given.delete(name);
    if (range !== undefined) this.#ranges.release(range);
  }

  /** Assigns the node a pod CIDR if it has none. Throws on failure, so that it's retried. */
  *reconcile(node: Node): Task<void> {
    const { client, log } = this.#context;
    const { name = '' } = node.metadata;
    if (node.spec?.podCIDR) {
      this.occupy(node);
      return;
    }
    const range = this.#given.get(name) ?? this.#allocate(name);
    if (range === undefined) {
      this.#recordStatus(name, 'CIDRNotAvailable');
      throw new ReconcileError(`failed to allocate cidr from cluster cidr at idx:0: ${NONE_LEFT}`);
    }
    this.#given.set(name, range);
    const patch = { spec: { podCIDR: range, podCIDRs: [range] } };
    const patched = yield* new ResourceClient(client, nodeKind).patch(name, patch, 'strategic');
    if (isFailure(patched)) {
      const what = 'Failed to update node PodCIDR after multiple attempts';
      log.error('range_allocator.go:441', what, failureText(patched), { ...logger, node: name });
      this.#recordStatus(name, 'CIDRAssignmentFailed');
    }
    unwrap(patched);
    const podCIDRs = { raw: JSON.stringify([range]) };
    log.info('range_allocator.go:433', 'Set node PodCIDR', { ...logger, node: name, podCIDRs });
  }

  #allocate(node: string): string | undefined {
    const ranges = this.#ranges;
    const next = ranges.allocate();
    if (next === undefined) return undefined;
    const { decisions } = this.#context.process.kernel;
    const range = decisions.decide(`cidr/${node}`, next, (saved) => ranges.isFree(saved));
    ranges.release(next);
    ranges.occupy(range);
    return range;
  }

  /** Source: pkg/controller/util/node/controller_utils.go `RecordNodeStatusChange` */
  #recordStatus(name: string, status: string): void {
    const message = `Node ${name} status is now: ${status}`;
    this.#context.events.record({ kind: 'Node', name, uid: name }, 'Normal', status, message);
  }
}
