/* Source: sig-storage-lib-external-provisioner, for the protocol and the events */
import {
  isStatus,
  persistentVolumeClaimKind,
  persistentVolumeKind,
  storageClassKind,
  type Kind,
  type KubeObject,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../api/index.ts';
import {
  annotationOf,
  classNameOf,
  PROVISIONED_BY,
  referenceToClaim,
  STORAGE_PROVISIONER,
} from '../../api/volume-binding.ts';
import { WorkQueue } from '../../client/controller/index.ts';
import { EventRecorder } from '../../client/events/recorder.ts';
import { objectKey } from '../../client/informer/lister.ts';
import { allSynced, SharedInformers } from '../../client/informer/shared-informers.ts';
import { inClusterConfig } from '../../client/rest/in-cluster.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import { RestClient } from '../../client/rest/rest.ts';
import { never, SECOND, wait, type Process, type Task } from '../../kernel/index.ts';
import { Klog } from '../../logging/klog.ts';
import { backends } from './backends.ts';

const RETRY_MIN_US = SECOND;
const RETRY_MAX_US = 15 * SECOND;

interface Provisioner {
  readonly process: Process;
  readonly client: RestClient;
  readonly informers: SharedInformers;
  readonly events: EventRecorder;
  readonly log: Klog;
}

/** The program `/lab-provisioner`. Returns its exit code. */
export function* runProvisioner(process: Process): Task<number> {
  process.onSignal('SIGTERM', () => process.end({ code: 0 }));
  const config = inClusterConfig(process, 'lab-provisioner/1.0');
  if (typeof config === 'string') {
    yield* process.warn(`error: ${config}\n`);
    return 1;
  }
  const [client, log] = [new RestClient(process, config), new Klog(process)];
  const informers = new SharedInformers(process, client, log);
  const events = new EventRecorder(process, client, { component: 'lab-provisioner' });
  const kinds: Kind[] = [persistentVolumeClaimKind, persistentVolumeKind, storageClassKind];
  yield* allSynced(...kinds.map((kind) => informers.of(kind)));
  log.info('main.go:41', 'Watching claims', { provisioners: [...backends.keys()].join(',') });
  const provisioner = { process, client, informers, events, log };
  process.go(work(provisioner, persistentVolumeClaimKind, provision));
  process.go(work(provisioner, persistentVolumeKind, reclaim));
  return yield* wait(never);
}

/**
 * Calls `sync` for the objects of one kind. If `sync` returns false, that object is retried later.
 */
function* work<T extends KubeObject>(
  provisioner: Provisioner,
  kind: Kind<T>,
  sync: (provisioner: Provisioner, object: T) => Task<boolean>,
): Task<never> {
  const queue = new WorkQueue(provisioner.process, RETRY_MAX_US, RETRY_MIN_US);
  const informer = provisioner.informers.of(kind);
  const add = (object: T): boolean => queue.add(objectKey(object));
  informer.onEvent({ onAdd: add, onUpdate: (_old, object) => add(object) });
  for (;;) {
    const key = yield* queue.get();
    const object = informer.lister.get(key);
    if (!object || (yield* sync(provisioner, object))) queue.forget(key);
    else queue.addRateLimited(key);
    queue.done(key);
  }
}

function* provision(provisioner: Provisioner, claim: PersistentVolumeClaim): Task<boolean> {
  const { client, events, informers, log, process } = provisioner;
  const driver = annotationOf(claim, STORAGE_PROVISIONER) ?? '';
  const backend = backends.get(driver);
  const name = `pvc-${claim.metadata.uid}`;
  if (!backend || claim.spec.volumeName || claim.metadata.deletionTimestamp) return true;
  if (informers.of(persistentVolumeKind).lister.get(name)) return true;
  const storageClass = informers.of(storageClassKind).lister.get(classNameOf(claim));
  if (!storageClass) return false;
  const [key, claimRef] = [objectKey(claim), referenceToClaim(claim)];
  const fail = (why: string): boolean => {
    const what = `failed to provision volume with StorageClass "${classNameOf(claim)}"`;
    events.record(claimRef, 'Warning', 'ProvisioningFailed', `${what}: ${why}`);
    log.error('provision.go:63', 'Provisioning failed', why, { claim: key });
    return false;
  };
  const starting = `External provisioner is provisioning volume for claim "${key}"`;
  events.record(claimRef, 'Normal', 'Provisioning', starting);
  if (claim.spec.selector) return fail('claim.Spec.Selector is not supported');
  if (claim.spec.volumeMode === 'Block') return fail('block volumes are not part of this lab');
  const source = backend.create(process, claim, `${key.replace('/', '-')}-${name}`);
  if (typeof source === 'string') return fail(source);
  const created = yield* new ResourceClient(client, persistentVolumeKind).create({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, annotations: { [PROVISIONED_BY]: driver } },
    spec: {
      ...source,
      claimRef,
      capacity: { storage: claim.spec.resources!.requests!['storage']! },
      accessModes: claim.spec.accessModes!,
      storageClassName: classNameOf(claim),
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy!,
    },
  });
  if (isStatus(created) && created.code === 409) return true;
  if (isFailure(created)) return fail(failureText(created));
  const done = `Successfully provisioned volume ${name}`;
  events.record(claimRef, 'Normal', 'ProvisioningSucceeded', done);
  log.info('provision.go:88', 'Created volume', { volume: name, claim: key });
  return true;
}

function* reclaim(provisioner: Provisioner, volume: PersistentVolume): Task<boolean> {
  const { client, events, log, process } = provisioner;
  const { name = '', uid = '' } = volume.metadata;
  const backend = backends.get(annotationOf(volume, PROVISIONED_BY) ?? '');
  const isUnwanted =
    volume.status?.phase === 'Released' && volume.spec.persistentVolumeReclaimPolicy === 'Delete';
  if (!backend || !isUnwanted || volume.metadata.deletionTimestamp) return true;
  const outcome = yield* backend.remove(process, client, volume);
  if (typeof outcome === 'string') {
    const about = { kind: 'PersistentVolume', apiVersion: 'v1', name, uid };
    events.record(about, 'Warning', 'VolumeFailedDelete', outcome);
  }
  if (outcome !== true) return false;
  const deleted = yield* new ResourceClient(client, persistentVolumeKind).delete(name);
  if (isFailure(deleted)) return false;
  log.info('reclaim.go:37', 'Deleted volume and its data', { volume: name });
  return true;
}
