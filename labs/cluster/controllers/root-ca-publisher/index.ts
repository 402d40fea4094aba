/**
 * The root CA publisher puts the cluster's CA certificate in every namespace, as the ConfigMap
 * `kube-root-ca.crt`.
 *
 * It's mounted into each pod next to the service account token, so that applications can verify the
 * API server. If the ConfigMap is changed or deleted, the controller restores it.
 *
 * Source: pkg/controller/certificates/rootcacertpublisher/publisher.go
 */
import { configMapKind, isSame, isStatus, namespaceKind, type ConfigMap } from '../../api/index.ts';
import { defineController, unwrap, on, watch } from '../../client/controller/index.ts';
import { ResourceClient } from '../../client/rest/resource.ts';

const NAME = 'kube-root-ca.crt';
const DESCRIPTION = 'kubernetes.io/description';
const description =
  'Contains a CA bundle that can be used to verify the kube-apiserver when using internal ' +
  'endpoints such as the internal service IP or kubernetes.default.svc. No other usage is ' +
  'guaranteed across distributions of Kubernetes clusters.';

export const rootCaPublisherController = defineController({
  name: 'root-ca-certificate-publisher-controller',
  account: 'root-ca-cert-publisher',
  for: namespaceKind,
  watches: [watch(configMapKind, namespaceOfBundle, on('update', 'delete'))],
  *reconcile({ status }, { client, informers, key: namespace, settings }) {
    if (status?.phase !== 'Active') return;
    const data = { 'ca.crt': settings.rootCa };
    const writer = new ResourceClient(client, configMapKind, namespace);
    const known = informers.of(configMapKind).lister.get(NAME, namespace);
    if (known && isSame(known.data, data) && known.metadata.annotations?.[DESCRIPTION]) return;
    const annotations = { ...known?.metadata.annotations, [DESCRIPTION]: description };
    const metadata = { ...(known?.metadata ?? { name: NAME, namespace }), annotations };
    const map: ConfigMap = { ...known, apiVersion: 'v1', kind: 'ConfigMap', metadata, data };
    const written = yield* known ? writer.update(map) : writer.create(map);
    // The ConfigMap was just created, and isn't in the cache yet.
    if (isStatus(written) && written.reason === 'AlreadyExists') return;
    unwrap(written);
  },
});

function namespaceOfBundle({ metadata }: ConfigMap): string[] {
  return metadata.name === NAME ? [metadata.namespace!] : [];
}
