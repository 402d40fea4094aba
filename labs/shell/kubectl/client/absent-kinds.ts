type Row = readonly [apiVersion: string, kind: string, ...names: string[]];

/** What a new cluster serves and the lab does not. Source: `kubectl api-resources` of 1.36 */
const rows: readonly Row[] = [
  ['v1', 'Binding', 'bindings'],
  ['v1', 'ComponentStatus', 'componentstatuses', 'cs'],
  ['v1', 'LimitRange', 'limitranges', 'limits'],
  ['v1', 'PersistentVolumeClaim', 'persistentvolumeclaims', 'pvc'],
  ['v1', 'PersistentVolume', 'persistentvolumes', 'pv'],
  ['v1', 'PodTemplate', 'podtemplates'],
  ['v1', 'ReplicationController', 'replicationcontrollers', 'rc'],
  ['v1', 'ResourceQuota', 'resourcequotas', 'quota'],
  ['admissionregistration.k8s.io/v1', 'MutatingAdmissionPolicy', 'mutatingadmissionpolicies'],
  [
    'admissionregistration.k8s.io/v1',
    'MutatingAdmissionPolicyBinding',
    'mutatingadmissionpolicybindings',
  ],
  [
    'admissionregistration.k8s.io/v1',
    'MutatingWebhookConfiguration',
    'mutatingwebhookconfigurations',
  ],
  ['admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', 'validatingadmissionpolicies'],
  [
    'admissionregistration.k8s.io/v1',
    'ValidatingAdmissionPolicyBinding',
    'validatingadmissionpolicybindings',
  ],
  [
    'admissionregistration.k8s.io/v1',
    'ValidatingWebhookConfiguration',
    'validatingwebhookconfigurations',
  ],
  [
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    'customresourcedefinitions',
    'crd',
    'crds',
  ],
  ['apiregistration.k8s.io/v1', 'APIService', 'apiservices'],
  ['apps/v1', 'StatefulSet', 'statefulsets', 'sts'],
  ['events.k8s.io/v1', 'Event', 'events', 'ev'],
  ['flowcontrol.apiserver.k8s.io/v1', 'FlowSchema', 'flowschemas'],
  ['flowcontrol.apiserver.k8s.io/v1', 'PriorityLevelConfiguration', 'prioritylevelconfigurations'],
  ['networking.k8s.io/v1', 'IngressClass', 'ingressclasses'],
  ['networking.k8s.io/v1', 'Ingress', 'ingresses', 'ing'],
  ['networking.k8s.io/v1', 'IPAddress', 'ipaddresses', 'ip'],
  ['networking.k8s.io/v1', 'NetworkPolicy', 'networkpolicies', 'netpol'],
  ['networking.k8s.io/v1', 'ServiceCIDR', 'servicecidrs'],
  ['node.k8s.io/v1', 'RuntimeClass', 'runtimeclasses'],
  ['resource.k8s.io/v1', 'DeviceClass', 'deviceclasses'],
  ['resource.k8s.io/v1', 'ResourceClaim', 'resourceclaims'],
  ['resource.k8s.io/v1', 'ResourceClaimTemplate', 'resourceclaimtemplates'],
  ['resource.k8s.io/v1', 'ResourceSlice', 'resourceslices'],
  ['storage.k8s.io/v1', 'CSIDriver', 'csidrivers'],
  ['storage.k8s.io/v1', 'CSINode', 'csinodes'],
  ['storage.k8s.io/v1', 'CSIStorageCapacity', 'csistoragecapacities'],
  ['storage.k8s.io/v1', 'StorageClass', 'storageclasses', 'sc'],
  ['storage.k8s.io/v1', 'VolumeAttachment', 'volumeattachments'],
  ['storage.k8s.io/v1', 'VolumeAttributesClass', 'volumeattributesclasses', 'vac'],
];

/** A line to add to the error about a kind in a file. Shape: '' where Kubernetes lacks it, too */
export function noteAbsentKind(apiVersion: string, kind: string): string {
  return formatNote(rows.find((row) => row[0] === apiVersion && row[1] === kind));
}

/** The same for a resource that a command line names. Shape: `group` may be cut short, or '' */
export function noteAbsentResource(name: string, group: string): string {
  const fits = ([apiVersion, kind, ...names]: Row): boolean =>
    apiVersion.startsWith(group) && [kind.toLowerCase(), ...names].includes(name);
  return formatNote(rows.find(fits));
}

function formatNote(row: Row | undefined): string {
  return row ? `\n${row[1]} (${row[0]}) is built into Kubernetes, but is not part of this lab` : '';
}
