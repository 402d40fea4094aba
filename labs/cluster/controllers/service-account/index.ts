/**
 * The service account controller ensures that every namespace has a `default` ServiceAccount.
 *
 * Pods that don't name a service account use this one. Until a role is bound to it, it has only the
 * permissions of any authenticated user. If it's deleted, the controller recreates it.
 *
 * Source: pkg/controller/serviceaccount/serviceaccounts_controller.go
 */
import { isStatus, namespaceKind, serviceAccountKind } from '../../api/index.ts';
import { defineController, unwrap, on, watch } from '../../client/controller/index.ts';
import { ResourceClient } from '../../client/rest/resource.ts';

const NAME = 'default';

export const serviceAccountController = defineController({
  name: 'serviceaccount-controller',
  account: 'service-account-controller',
  for: namespaceKind,
  watches: [watch(serviceAccountKind, ({ metadata }) => [metadata.namespace!], on('delete'))],
  *reconcile({ status }, { client, informers, key: namespace }) {
    if (status?.phase !== 'Active') return;
    if (informers.of(serviceAccountKind).lister.get(NAME, namespace)) return;
    const accounts = new ResourceClient(client, serviceAccountKind, namespace);
    const metadata = { name: NAME, namespace };
    const created = yield* accounts.create({ apiVersion: 'v1', kind: 'ServiceAccount', metadata });
    if (!isStatus(created) || created.code !== 409) unwrap(created);
  },
  logError: (message, { log }) =>
    log.error('serviceaccounts_controller.go:195', 'Unhandled Error', message),
});
