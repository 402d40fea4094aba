export const template = {
  metadata: { labels: { app: 'old' } },
  spec: { containers: [{ name: 'web', image: 'nginx', ports: [{ containerPort: 80 }] }] },
};
const webhooks = [
  {
    name: 'check.example.com',
    clientConfig: { url: 'https://check.example.com' },
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  },
];
const matchConstraints = { resourceRules: [{ resources: ['pods'] }] };
const mutations = [{ patchType: 'JSONPatch', jsonPatch: { expression: '[]' } }];
const devices = { requests: [{ name: 'gpu', exactly: { deviceClassName: 'gpu' } }] };
export const backend = { service: { name: 'web', port: { number: 80 } } };

/**
 * For each kind that the lab stores but doesn't act on: a valid object, and its `kubectl get` cells
 * besides name and age.
 */
export const samples: Readonly<Record<string, readonly [fields: object, cells: string]>> = {
  PodTemplate: [{ template }, 'web nginx app=old'],
  MutatingAdmissionPolicy: [
    { spec: { matchConstraints, mutations, reinvocationPolicy: 'Never' } },
    '1 <unset>',
  ],
  MutatingAdmissionPolicyBinding: [{ spec: { policyName: 'p' } }, 'p <unset>'],
  MutatingWebhookConfiguration: [{ webhooks }, '1'],
  ValidatingAdmissionPolicy: [
    { spec: { matchConstraints, validations: [{ expression: 'false' }] } },
    '1 <unset>',
  ],
  ValidatingAdmissionPolicyBinding: [
    { spec: { policyName: 'p', validationActions: ['Deny'] } },
    'p <unset>',
  ],
  ValidatingWebhookConfiguration: [{ webhooks }, '1'],
  FlowSchema: [{ spec: { priorityLevelConfiguration: { name: 'low' } } }, 'low 1000 <none> ?'],
  PriorityLevelConfiguration: [
    { spec: { type: 'Limited', limited: { limitResponse: { type: 'Queue', queuing: {} } } } },
    'Limited 30 64 8 50',
  ],
  IngressClass: [{ spec: { controller: 'example.com/lb' } }, 'example.com/lb <none>'],
  Ingress: [{ spec: { defaultBackend: backend } }, '<none> * 80'],
  NetworkPolicy: [{ spec: { podSelector: { matchLabels: { app: 'db' } } } }, 'app=db'],
  RuntimeClass: [{ handler: 'runsc' }, 'runsc'],
  DeviceClass: [{}, ''],
  ResourceClaim: [{ spec: { devices } }, 'pending'],
  ResourceClaimTemplate: [{ spec: { spec: { devices } } }, ''],
  ResourceSlice: [{ spec: { driver: 'd', nodeName: 'n', pool: { name: 'p' } } }, 'n d p'],
  CSIDriver: [{}, 'true false false <unset> false Persistent'],
  CSINode: [{ spec: { drivers: [{ name: 'd', nodeID: 'n' }] } }, '1'],
  CSIStorageCapacity: [{ storageClassName: 'gold', capacity: '1Gi' }, 'gold 1Gi'],
  VolumeAttachment: [
    { spec: { attacher: 'd', nodeName: 'n', source: { persistentVolumeName: 'v' } } },
    'd v n false',
  ],
  VolumeAttributesClass: [{ driverName: 'd', parameters: { iops: '5' } }, 'd'],
};
