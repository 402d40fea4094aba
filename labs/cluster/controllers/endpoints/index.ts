/**
 * The Endpoints controller maintains the legacy predecessor of EndpointSlices.
 *
 * Each Service with a selector gets one Endpoints object of the same name, listing the IPs of all
 * its pods. With thousands of pods the object gets large, and every change sends all of it to every
 * node. That's why kube-proxy has used EndpointSlices since v1.19, and the API server has warned
 * about Endpoints since v1.33. They're still maintained for older clients.
 *
 * `subsets.ts` groups the pod IPs into subsets.
 *
 * Not simulated: the limit of 1,000 addresses, and the last-change-trigger-time annotation.
 *
 * Source: pkg/controller/endpoint/endpoints_controller.go
 */
import {
  asSelector,
  endpointsKind,
  isSame,
  isStatus,
  podKind,
  serviceKind,
  type Endpoints,
  type Pod,
  type Service,
} from '../../api/index.ts';
import {
  changed,
  defineController,
  unwrap,
  on,
  watch,
  type KeyContext,
  type ReconcileContext,
} from '../../client/controller/index.ts';
import { objectKey } from '../../client/informer/lister.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import { RestError } from '../../client/rest/rest.ts';
import { servicesOf } from '../../client/controller/service-selector.ts';
import { MILLISECOND, type Task } from '../../kernel/index.ts';
import { subsetsOf } from './subsets.ts';

const MANAGED_BY = { 'endpoints.kubernetes.io/managed-by': 'endpoint-controller' };
const HEADLESS = 'service.kubernetes.io/headless';

export const endpointsController = defineController({
  name: 'endpoints-controller',
  account: 'endpoint-controller',
  for: serviceKind,
  watches: [
    watch(podKind, servicesOf, changed(relevantFields)),
    // Existing objects are checked in case their Service was deleted while no controller ran.
    watch(endpointsKind, (endpoints) => [objectKey(endpoints)], on('existing', 'delete')),
  ],
  workers: 5,
  reconcile,
  reconcileKey: deleteEndpoints,
});

function relevantFields({ metadata, status }: Pod): unknown[] {
  return [metadata.labels, metadata.deletionTimestamp, status];
}

function* deleteEndpoints({ client, informers, key }: KeyContext): Task<void> {
  const { name, namespace } = informers.of(endpointsKind).lister.get(key)?.metadata ?? {};
  if (name === undefined) return;
  const deleted = yield* new ResourceClient(client, endpointsKind, namespace).delete(name);
  if (deleted instanceof RestError) unwrap(deleted);
}

function* reconcile(service: Service, context: ReconcileContext): Task<void> {
  const { client, informers, key } = context;
  const { name = '', namespace = '' } = service.metadata;
  const objects = new ResourceClient(client, endpointsKind, namespace);
  const known = informers.of(endpointsKind).lister.get(key);
  const { selector, type } = service.spec;
  if (type === 'ExternalName' || selector === undefined) return;
  const wanted = asSelector({ matchLabels: selector });
  const subsets = subsetsOf(service, informers.of(podKind).lister.list(namespace, wanted));
  const labels = labelsOf(service);
  if (known && isSame([known.subsets ?? [], known.metadata.labels], [subsets, labels])) return;
  const metadata = { ...known?.metadata, name, namespace, labels };
  const object: Endpoints = { apiVersion: 'v1', kind: 'Endpoints', metadata, subsets };
  const written = yield* known ? objects.update(object) : objects.create(object);
  const code = isStatus(written) ? written.code : undefined;
  // A 409 means that the cache was stale, so retry. A 403 means that the namespace is terminating.
  if (code === 409) context.requeueAfter(5 * MILLISECOND);
  else if (code !== 403) unwrap(written);
}

function labelsOf({ metadata, spec }: Service): Readonly<Record<string, string>> {
  const headless = spec.clusterIP === 'None' ? { [HEADLESS]: '' } : {};
  return { ...metadata.labels, ...MANAGED_BY, ...headless };
}
