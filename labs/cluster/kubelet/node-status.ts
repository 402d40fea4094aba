import { nodeKind, type Node } from '../api/index.ts';
import { failureText, isFailure, ResourceClient } from '../client/rest/resource.ts';
import { RestError, type RestClient } from '../client/rest/rest.ts';
import { MILLISECOND, MINUTE, SECOND, sleep, type Task } from '../kernel/index.ts';
import { handleHeartbeatFailure } from './api-access.ts';
import { connectRuntime, type KubeletContext } from './kubelet-context.ts';
import { hasNodeChanged, makeNode, makeNodeStatus } from './node-object.ts';

const FIRST_STEP_US = 100 * MILLISECOND;
const LONGEST_STEP_US = 7 * SECOND;
/** Source: kubelet.go `nodeStatusUpdateRetry` */
const TRIES_MAX = 5;
/** Until the node has a pod CIDR, the kubelet polls at this interval, for a limited time. */
const POD_CIDR_POLL_US = SECOND;
const POD_CIDR_WAIT_US = 2 * MINUTE;
/** The events recorded on each registration attempt. Source: nodestatus/setters.go */
const FIRST_REASONS = ['NodeHasSufficientMemory', 'NodeHasNoDiskPressure', 'NodeHasSufficientPID'];

/**
 * Registers the Node, then recomputes its status every 10 s. The status is sent when it changes,
 * and at least every 5 minutes. Heartbeats use a Lease instead (node-lease.ts).
 *
 * This polls the Node, whereas a real kubelet watches it.
 *
 * Source: pkg/kubelet/kubelet_node_status.go
 */
export class NodeStatusReporter {
  /** The Node as last seen in the API. */
  node: Node | undefined;
  readonly #context: KubeletContext;
  readonly #nodes: ResourceClient<Node>;
  readonly #client: RestClient;
  readonly #fault: () => string | undefined;
  #reportedUs = 0;
  #podRange = '';
  #reportedBootId: string | undefined;

  constructor(context: KubeletContext, client: RestClient, fault: () => string | undefined) {
    this.#context = context;
    this.#client = client;
    this.#fault = fault;
    this.#nodes = new ResourceClient(client, nodeKind, undefined, context.settings.statusUpdateUs);
  }

  /** Refetches the Node. Returns the cached one if the request fails. */
  *refresh(): Task<Node | undefined> {
    const found = yield* this.#nodes.get(this.#context.settings.nodeName);
    if (!isFailure(found)) this.node = found;
    return this.node;
  }

  /**
   * Reports the node status immediately, so that a node under pressure is tainted quickly.
   *
   * A real kubelet waits for its next periodic update. Until the node is tainted, replacement pods
   * keep being scheduled to it and rejected, and in the lab that would produce hundreds of failed
   * pods.
   */
  updateNow(): void {
    if (this.node !== undefined) this.#context.process.go(this.#update());
  }

  *run(): Task<void> {
    const { log, process, settings } = this.#context;
    if (settings.shouldRegister) yield* this.#register();
    for (;;) {
      if (!(yield* this.#update())) {
        const err = 'update node status exceeds retry count';
        log.error('kubelet_node_status.go:561', 'Unable to update node status', err);
      }
      const isNew = process.nowUs - process.startedAtUs < POD_CIDR_WAIT_US;
      const pauseUs = this.#podRange === '' && isNew ? POD_CIDR_POLL_US : settings.statusUpdateUs;
      yield* sleep(pauseUs + process.random.int(0, Math.floor(pauseUs / 25)));
    }
  }

  *#register(): Task<void> {
    const { log, settings } = this.#context;
    const node = { raw: JSON.stringify(settings.nodeName) };
    let stepUs = FIRST_STEP_US;
    for (;;) {
      yield* sleep(stepUs);
      stepUs = Math.min(stepUs * 2, LONGEST_STEP_US);
      log.info('kubelet_node_status.go:75', 'Attempting to register node', { node });
      for (const reason of FIRST_REASONS) this.#recordStatusEvent(reason);
      const created = yield* this.#nodes.create(makeNode(this.#context, this.#fault()));
      if (!isFailure(created)) {
        log.info('kubelet_node_status.go:78', 'Successfully registered node', { node });
        this.node = created;
        this.#reportedUs = this.#context.process.nowUs;
        return;
      }
      if (!(created instanceof RestError) && created.reason === 'AlreadyExists') {
        log.info('kubelet_node_status.go:123', 'Node was previously registered', { node });
        return;
      }
      const what = 'Unable to register node with API server';
      log.error('kubelet_node_status.go:107', what, failureText(created), { node });
    }
  }

  /** Returns false if every attempt failed. */
  *#update(): Task<boolean> {
    for (let tries = 0; tries < TRIES_MAX; tries++) {
      const fault = yield* this.#tryUpdate(tries);
      if (fault === undefined) return true;
      if (tries > 0) yield* handleHeartbeatFailure(this.#context.process, this.#client);
      const what = 'Error updating node status, will retry';
      this.#context.log.error('kubelet_node_status.go:548', what, fault);
    }
    return false;
  }

  *#tryUpdate(tries: number): Task<string | undefined> {
    const { process, settings } = this.#context;
    const { nodeName } = settings;
    const found = yield* this.#nodes.get(nodeName, tries === 0 ? { resourceVersion: '0' } : {});
    if (isFailure(found)) return `error getting node "${nodeName}": ${failureText(found)}`;
    this.node = found;
    yield* this.#updatePodCidr(found.spec?.podCIDR ?? '');
    const fault = this.#fault();
    const status = makeNodeStatus(this.#context, fault, found.status);
    this.#recordReboot(found, status);
    this.#recordPressureChanges(found, status);
    this.#recordReadyChange(found, fault === undefined);
    if (settings.foreignIp !== '') {
      const why = `node IP: "${settings.foreignIp}" not found in the host's network interfaces`;
      const [what, err] = [
        'Failed to set some node status fields',
        `failed to validate nodeIP: ${why}`,
      ];
      this.#context.log.error('kubelet_node_status.go:669', what, err, { node: nodeName });
    }
    const isDue = process.nowUs - this.#reportedUs >= settings.statusReportUs;
    if (!isDue && !hasNodeChanged(found.status, status)) return undefined;
    // In a merge patch, an omitted key is left as it is. To remove a resource, set it to null.
    const cleared = Object.keys(found.status?.allocatable ?? {}).map((name) => [name, null]);
    const allocatable = { ...Object.fromEntries(cleared), ...status.allocatable };
    const patch = { status: { ...status, allocatable } };
    const patched = yield* this.#nodes.patch(nodeName, patch, 'merge', 'status');
    if (isFailure(patched)) {
      return `failed to patch status for node "${nodeName}": ${failureText(patched)}`;
    }
    this.node = patched;
    this.#reportedUs = process.nowUs;
    return undefined;
  }

  /** Passes the node's pod CIDR to the container runtime. Source: kubelet_network.go */
  *#updatePodCidr(range: string): Task<void> {
    const { log } = this.#context;
    const runtime = connectRuntime(this.#context);
    if (range === '' || range === this.#podRange || typeof runtime === 'string') return;
    const what = 'Updating runtime config through cri with podcidr';
    log.info('kuberuntime_manager.go:1931', what, { CIDR: range });
    yield* runtime.updateRuntimeConfig(range);
    log.info('kubelet_network.go:47', 'Updating Pod CIDR', {
      originalPodCIDR: this.#podRange,
      newPodCIDR: range,
    });
    this.#podRange = range;
  }

  /**
   * Records an event when the Ready condition changes. That includes a change from Unknown, which
   * the node lifecycle controller sets.
   */
  #recordReadyChange({ status }: Node, isReady: boolean): void {
    const before = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
    if (before === undefined || before === (isReady ? 'True' : 'False')) return;
    this.#recordStatusEvent(isReady ? 'NodeReady' : 'NodeNotReady');
  }

  /** Records an event for each changed pressure condition. Source: nodestatus/setters.go */
  #recordPressureChanges({ status: before }: Node, now: NonNullable<Node['status']>): void {
    for (const { reason = '', status, type } of now.conditions ?? []) {
      const old = before?.conditions?.find((condition) => condition.type === type);
      if (type === 'Ready' || old === undefined || old.status === status) continue;
      this.#recordStatusEvent(reason.replace('Kubelet', 'Node'));
    }
  }

  /** Source: nodestatus/setters.go `MachineInfo` */
  #recordReboot({ status: before }: Node, { nodeInfo }: NonNullable<Node['status']>): void {
    const [old, bootId = ''] = [before?.nodeInfo?.['bootID'], nodeInfo?.['bootID']];
    if (old === undefined || old === bootId || this.#reportedBootId === bootId) return;
    this.#reportedBootId = bootId;
    const { nodeName: name } = this.#context.settings;
    const message = `Node ${name} has been rebooted, boot id: ${bootId}`;
    this.#record('Warning', 'Rebooted', message);
  }

  #recordStatusEvent(reason: string): void {
    const { nodeName: name } = this.#context.settings;
    this.#record('Normal', reason, `Node ${name} status is now: ${reason}`);
  }

  #record(type: 'Normal' | 'Warning', reason: string, message: string): void {
    const { events, settings } = this.#context;
    const { nodeName: name } = settings;
    events?.record({ kind: 'Node', name, uid: name }, type, reason, message);
  }
}
