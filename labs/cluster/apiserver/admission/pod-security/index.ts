/*
 * Pod Security admission: applies the Pod Security Standards that a namespace's labels select.
 *
 * `enforce` rejects pods. `warn` returns a warning for pods and for workload templates, which are
 * never rejected. This file is the plugin, and loads the rest when a namespace has such a label.
 *
 * Not simulated: `audit` mode, and the defaults and exemptions of an admission configuration file.
 *
 * Source: k8s.io/pod-security-admission, release 1.36
 */
import { isStatus, namespaceKind } from '../../../api/index.ts';
import { loadModule } from '../../../kernel/index.ts';
import type { Plugin } from '../plugin.ts';

export const podSecurity: Plugin = {
  name: 'PodSecurity',
  kinds: [
    'Namespace',
    'Pod',
    'Deployment',
    'ReplicaSet',
    'ReplicationController',
    'DaemonSet',
    'StatefulSet',
    'Job',
    'CronJob',
  ],
  *admit(admission) {
    const { deadlineUs, kind, object, subresource, admissionContext } = admission;
    if (subresource !== '' && subresource !== 'ephemeralcontainers') return undefined;
    const namespace = kind.isNamespaced
      ? yield* admissionContext.find(namespaceKind, '', admission.namespace, deadlineUs)
      : object;
    if (isStatus(namespace)) return namespace;
    const labels = namespace?.metadata.labels ?? {};
    const hasPolicy = Object.keys(labels).some((key) =>
      key.startsWith('pod-security.kubernetes.io/'),
    );
    if (!hasPolicy) return undefined;
    const { reviewRequest } = yield* loadModule('pod-security');
    return reviewRequest(admission, labels);
  },
};
