import {
  encodeBase64,
  encodeCertificateRequest,
  groupVersionOf,
  kinds,
} from '../../../labs/cluster/api/index.ts';
import { resourcePath } from '../../../labs/cluster/client/rest/resource.ts';
import { definition } from './custom-resources.ts';
import { samples } from './inert-objects.ts';

const time = '2026-11-02T08:00:00Z';
const cronTabs = definition('CronTab');
const labels = { a: 'b' };
const metadata = {
  name: 'x',
  labels,
  annotations: { c: 'd' },
  finalizers: [],
  ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'n', uid: 'u' }],
};
const container = {
  name: 'c',
  image: 'nginx:1.27',
  command: ['sh'],
  env: [{ name: 'A', value: 'b' }],
  ports: [{ containerPort: 80, protocol: 'TCP' }],
  resources: { requests: { cpu: '100m' }, limits: { cpu: 1 } },
  livenessProbe: { httpGet: { path: '/', port: 80 }, periodSeconds: 5 },
  volumeMounts: [{ name: 'v', mountPath: '/v' }],
};
const podSpec = { containers: [container], volumes: [{ name: 'v', hostPath: { path: '/' } }] };
const taskTemplate = { spec: { ...podSpec, restartPolicy: 'Never' } };
const replicatedSpec = {
  replicas: 0,
  selector: { matchLabels: labels },
  template: { metadata: { labels }, spec: podSpec },
};
const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const rules = [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }];
const subjects = [{ kind: 'User', name: 'u', apiGroup: 'rbac.authorization.k8s.io' }];
const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'r' };

/** The fields, besides metadata, of a valid object of each kind. */
const fields: Readonly<Record<string, object>> = {
  ...Object.fromEntries(Object.entries(samples).map(([kind, [own]]) => [kind, own])),
  ClusterRole: { rules },
  ClusterRoleBinding: { subjects, roleRef },
  ConfigMap: { data: { a: 'b' }, binaryData: { c: 'aGk=' } },
  ControllerRevision: { data: { spec: {} }, revision: 1 },
  CronJob: {
    spec: { schedule: '*/5 * * * *', jobTemplate: { spec: { template: taskTemplate } } },
  },
  DaemonSet: { spec: { selector: replicatedSpec.selector, template: replicatedSpec.template } },
  Deployment: { spec: { ...replicatedSpec, strategy: { rollingUpdate: { maxSurge: '50%' } } } },
  EndpointSlice: {
    addressType: 'IPv4',
    endpoints: [{ addresses: ['10.244.1.2'], conditions: { ready: true } }],
    ports: [{ name: '', port: 80, protocol: 'TCP' }],
  },
  Endpoints: { subsets: [{ addresses: [{ ip: '10.244.1.2' }], ports: [{ port: 80 }] }] },
  Event: { involvedObject: { name: 'p' }, count: 1, lastTimestamp: time },
  Job: { spec: { template: taskTemplate, completions: 2 } },
  HorizontalPodAutoscaler: {
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'd' },
      maxReplicas: 3,
    },
  },
  CertificateSigningRequest: {
    spec: {
      request: encodeBase64(
        encodeCertificateRequest({
          subject: { commonName: 'c', organizations: [] },
          sans: [],
          keyId: 'k',
        }),
      ),
      signerName: 'example.com/signer',
      expirationSeconds: 600,
      usages: ['client auth'],
    },
  },
  Lease: { spec: { holderIdentity: 'h', leaseDurationSeconds: 5, renewTime: time } },
  // Uses a custom limit type, so that a leftover LimitRange doesn't reject the other objects.
  LimitRange: { spec: { limits: [{ type: 'example.com/a', min: { cpu: 1 }, max: { cpu: 2 } }] } },
  Namespace: { spec: { finalizers: ['kubernetes'] } },
  Node: {
    spec: { taints: [{ key: 'k', effect: 'NoSchedule', timeAdded: time }] },
    status: {
      capacity: { cpu: '2' },
      conditions: [{ type: 'Ready', status: 'True' }],
      addresses: [{ type: 'InternalIP', address: '10.0.0.1' }],
    },
  },
  PersistentVolume: {
    spec: {
      accessModes: claim.accessModes,
      capacity: { storage: '1Gi' },
      hostPath: { path: '/v' },
    },
  },
  PersistentVolumeClaim: { spec: claim },
  Pod: { spec: { ...podSpec, tolerations: [{ operator: 'Exists' }] } },
  PodDisruptionBudget: { spec: { minAvailable: '50%', selector: replicatedSpec.selector } },
  PriorityClass: { value: 5, description: 'd' },
  ReplicaSet: { spec: replicatedSpec },
  ReplicationController: { spec: { ...replicatedSpec, selector: labels } },
  ResourceQuota: {
    spec: {
      hard: { pods: 1 },
      scopes: ['Terminating'],
      scopeSelector: {
        matchExpressions: [{ scopeName: 'PriorityClass', operator: 'In', values: ['a'] }],
      },
    },
  },
  Role: { rules },
  RoleBinding: { subjects, roleRef },
  Secret: { data: { a: 'aGk=' }, type: 'Opaque' },
  Service: { spec: { selector: labels, ports: [{ port: 80, targetPort: 'http' }] } },
  CustomResourceDefinition: { ...cronTabs, metadata: { ...metadata, ...cronTabs.metadata } },
  ServiceAccount: { secrets: [{ name: 's' }] },
  StatefulSet: {
    spec: { ...replicatedSpec, volumeClaimTemplates: [{ metadata: { name: 'd' }, spec: claim }] },
  },
  StorageClass: { provisioner: 'example.com/p' },
};

/** Leaves out the review kinds, which aren't stored. */
const kept = kinds.filter(({ verbs }) => verbs.includes('list'));

/** A valid object of every stored kind, with the path of its collection. */
export const validObjects = kept.map((kind) => {
  const own = fields[kind.kind];
  if (own === undefined)
    throw new Error(`no valid ${kind.kind} defined; add one to valid-objects.ts`);
  const object = { apiVersion: groupVersionOf(kind), kind: kind.kind, metadata, ...own };
  return { path: resourcePath(kind, 'default'), object };
});
