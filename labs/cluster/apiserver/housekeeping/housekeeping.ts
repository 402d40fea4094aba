import {
  copyOf,
  eventKind,
  isStatus,
  systemPriorityClasses,
  type KubeObject,
  type Lease,
} from '../../api/index.ts';
import { prefixRangeEnd, type EtcdClient } from '../../client/etcd/index.ts';
import {
  formatRfc3339,
  MINUTE,
  SECOND,
  sleep,
  wait,
  type Process,
  type Task,
} from '../../kernel/index.ts';
import type { CallContext, Registry } from '../registry/registry.ts';
import { storageKey } from '../storage/storage.ts';
import { makeUuid } from './identity.ts';

/** The user that the API server's internal requests run as. */
const self = { name: 'system:apiserver', groups: ['system:masters'] };

const TIMEOUT_US = 34 * SECOND;

/** Returns the context for an internal request that starts now. */
export function internalContext(process: Process): CallContext {
  return { user: self, deadlineUs: process.nowUs + TIMEOUT_US, isDryRun: false };
}

const systemNamespaces = ['kube-system', 'kube-public', 'kube-node-lease', 'default'];

/**
 * Creates the system namespaces, and checks every minute that they still exist.
 *
 * Source: pkg/controlplane/controller/systemnamespaces
 */
export function* ensureSystemNamespaces(process: Process, namespaces: Registry): Task<void> {
  for (;;) {
    for (const name of systemNamespaces) {
      if (namespaces.cache.get(namespaces.key('', name))) continue;
      const namespace: KubeObject = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } };
      yield* namespaces.create(namespace, internalContext(process));
    }
    yield* sleep(MINUTE);
  }
}

/**
 * Creates the system PriorityClasses if they're missing. This runs before the server starts serving
 * (see `awaitRoles`), whereas upstream does it a second after.
 *
 * Source: pkg/registry/scheduling/rest/storage_scheduling.go
 */
export function* makePriorityClasses(process: Process, classes: Registry): Task<void> {
  for (const object of systemPriorityClasses) {
    for (;;) {
      if (classes.cache.get(classes.key('', object.metadata.name ?? ''))) break;
      const made = yield* classes.create(copyOf(object), internalContext(process));
      if (!isStatus(made) || made.reason === 'AlreadyExists') break;
      yield* sleep(SECOND);
    }
  }
}

/** Source: pkg/controlplane `IdentityLeaseDurationSeconds`, `IdentityLeaseRenewIntervalPeriod`. */
const LEASE_SECONDS = 3_600;
const RENEW_US = 10 * SECOND;
const NAMESPACE = 'kube-system';

/**
 * Renews the Lease that advertises this API server to its peers. Unlike upstream, the hash in its
 * name isn't a SHA-256.
 *
 * Source: component-helpers apimachinery/lease/controller.go
 */
export function* renewIdentityLease(process: Process, leases: Registry): Task<void> {
  const { host, kernel } = process;
  const random = kernel.random.fork(`apiserver identity/${host.name}`);
  const letters = 'abcdefghijklmnopqrstuvwxyz234567';
  let hash = '';
  while (hash.length < 26) hash += letters[random.int(0, 32)]!;
  const name = `apiserver-${hash}`;
  const holderIdentity = `${name}_${makeUuid(process.random)}`;
  for (;;) {
    const renewTime = formatRfc3339(process.wallUs, 6);
    const spec = { holderIdentity, leaseDurationSeconds: LEASE_SECONDS, renewTime };
    const change = (current: KubeObject): KubeObject => ({ ...current, spec });
    const result = yield* leases.update(NAMESPACE, name, '', change, internalContext(process));
    if (isStatus(result) && result.code === 404) {
      const labels = {
        'apiserver.kubernetes.io/identity': 'kube-apiserver',
        'kubernetes.io/hostname': host.name,
      };
      const lease: Lease = {
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: { name, namespace: NAMESPACE, labels },
        spec,
      };
      yield* leases.create(lease, internalContext(process));
    }
    yield* sleep(RENEW_US);
  }
}

/**
 * Deletes all Events when the simulated date jumps ahead. Their one-hour etcd leases should have
 * expired in the skipped time, but etcd times leases with the monotonic clock, which doesn't jump.
 */
export function* expireEventsAfterJumps(client: EtcdClient): Task<never> {
  const { process } = client;
  const key = storageKey(eventKind, '', '');
  for (;;) {
    yield* wait(process.kernel.calendar.jumped);
    const deadlineUs = process.nowUs + TIMEOUT_US;
    yield* client.deleteRange({ key, range_end: prefixRangeEnd(key) }, { deadlineUs });
  }
}
