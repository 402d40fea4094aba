/**
 * The types of the kinds that load on demand, in the format of `type-table.ts`.
 *
 * `npm run tables` writes this file.
 *
 * Source: k8s.io/api, release 1.36
 */
export const moreTypeTable = `
LimitRange
  kind string, apiVersion string, metadata ObjectMeta, spec LimitRangeSpec
LimitRangeSpec
  limits []LimitRangeItem
LimitRangeItem
  type LimitType, max ResourceList, min ResourceList, default ResourceList,
  defaultRequest ResourceList, maxLimitRequestRatio ResourceList
LimitType
  = string
PersistentVolumeClaim
  kind string, apiVersion string, metadata ObjectMeta, spec PersistentVolumeClaimSpec,
  status PersistentVolumeClaimStatus
PersistentVolumeClaimStatus
  phase PersistentVolumeClaimPhase, accessModes []PersistentVolumeAccessMode,
  capacity ResourceList, conditions []PersistentVolumeClaimCondition by type,
  allocatedResources ResourceList, allocatedResourceStatuses map[ResourceName]ClaimResourceStatus,
  currentVolumeAttributesClassName string, modifyVolumeStatus ModifyVolumeStatus
PersistentVolumeClaimPhase
  = string
PersistentVolumeClaimCondition
  type PersistentVolumeClaimConditionType, status ConditionStatus, lastProbeTime Time,
  lastTransitionTime Time, reason string, message string
PersistentVolumeClaimConditionType
  = string
ClaimResourceStatus
  = string
ModifyVolumeStatus
  targetVolumeAttributesClassName string, status PersistentVolumeClaimModifyVolumeStatus
PersistentVolumeClaimModifyVolumeStatus
  = string
PersistentVolume
  kind string, apiVersion string, metadata ObjectMeta, spec PersistentVolumeSpec,
  status PersistentVolumeStatus
PersistentVolumeSpec
  capacity ResourceList, gcePersistentDisk GCEPersistentDiskVolumeSource,
  awsElasticBlockStore AWSElasticBlockStoreVolumeSource, hostPath HostPathVolumeSource,
  glusterfs GlusterfsPersistentVolumeSource, nfs NFSVolumeSource, rbd RBDPersistentVolumeSource,
  iscsi ISCSIPersistentVolumeSource, cinder CinderPersistentVolumeSource,
  cephfs CephFSPersistentVolumeSource, fc FCVolumeSource, flocker FlockerVolumeSource,
  flexVolume FlexPersistentVolumeSource, azureFile AzureFilePersistentVolumeSource,
  vsphereVolume VsphereVirtualDiskVolumeSource, quobyte QuobyteVolumeSource,
  azureDisk AzureDiskVolumeSource, photonPersistentDisk PhotonPersistentDiskVolumeSource,
  portworxVolume PortworxVolumeSource, scaleIO ScaleIOPersistentVolumeSource,
  local LocalVolumeSource, storageos StorageOSPersistentVolumeSource,
  csi CSIPersistentVolumeSource, accessModes []PersistentVolumeAccessMode,
  claimRef ObjectReference, persistentVolumeReclaimPolicy PersistentVolumeReclaimPolicy,
  storageClassName string, mountOptions []string, volumeMode PersistentVolumeMode,
  nodeAffinity VolumeNodeAffinity, volumeAttributesClassName string
GlusterfsPersistentVolumeSource
  endpoints string, path string, readOnly bool, endpointsNamespace string
RBDPersistentVolumeSource
  monitors []string, image string, fsType string, pool string, user string, keyring string,
  secretRef SecretReference, readOnly bool
SecretReference atomic
  name string, namespace string
ISCSIPersistentVolumeSource
  targetPortal string, iqn string, lun int32, iscsiInterface string, fsType string, readOnly bool,
  portals []string, chapAuthDiscovery bool, chapAuthSession bool, secretRef SecretReference,
  initiatorName string
CinderPersistentVolumeSource
  volumeID string, fsType string, readOnly bool, secretRef SecretReference
CephFSPersistentVolumeSource
  monitors []string, path string, user string, secretFile string, secretRef SecretReference,
  readOnly bool
FlexPersistentVolumeSource
  driver string, fsType string, secretRef SecretReference, readOnly bool,
  options map[string]string
AzureFilePersistentVolumeSource
  secretName string, shareName string, readOnly bool, secretNamespace string
ScaleIOPersistentVolumeSource
  gateway string, system string, secretRef SecretReference, sslEnabled bool,
  protectionDomain string, storagePool string, storageMode string, volumeName string,
  fsType string, readOnly bool
LocalVolumeSource
  path string, fsType string
StorageOSPersistentVolumeSource
  volumeName string, volumeNamespace string, fsType string, readOnly bool,
  secretRef ObjectReference
CSIPersistentVolumeSource
  driver string, volumeHandle string, readOnly bool, fsType string,
  volumeAttributes map[string]string, controllerPublishSecretRef SecretReference,
  nodeStageSecretRef SecretReference, nodePublishSecretRef SecretReference,
  controllerExpandSecretRef SecretReference, nodeExpandSecretRef SecretReference
PersistentVolumeReclaimPolicy
  = string
VolumeNodeAffinity
  required NodeSelector
PersistentVolumeStatus
  phase PersistentVolumePhase, message string, reason string, lastPhaseTransitionTime *Time
PersistentVolumePhase
  = string
PodTemplate
  kind string, apiVersion string, metadata ObjectMeta, template PodTemplateSpec
ReplicationController
  kind string, apiVersion string, metadata ObjectMeta, spec ReplicationControllerSpec,
  status ReplicationControllerStatus
ReplicationControllerSpec
  replicas int32, minReadySeconds int32, selector map[string]string atomic,
  template PodTemplateSpec
ReplicationControllerStatus
  replicas int32, fullyLabeledReplicas int32, readyReplicas int32, availableReplicas int32,
  observedGeneration int64, conditions []ReplicationControllerCondition by type
ReplicationControllerCondition
  type ReplicationControllerConditionType, status ConditionStatus, lastTransitionTime Time,
  reason string, message string
ReplicationControllerConditionType
  = string
ResourceQuota
  kind string, apiVersion string, metadata ObjectMeta, spec ResourceQuotaSpec,
  status ResourceQuotaStatus
ResourceQuotaSpec
  hard ResourceList, scopes []ResourceQuotaScope, scopeSelector ScopeSelector
ResourceQuotaScope
  = string
ScopeSelector atomic
  matchExpressions []ScopedResourceSelectorRequirement
ScopedResourceSelectorRequirement
  scopeName ResourceQuotaScope, operator ScopeSelectorOperator, values []string
ScopeSelectorOperator
  = string
ResourceQuotaStatus
  hard ResourceList, used ResourceList
StatefulSet
  kind string, apiVersion string, metadata ObjectMeta, spec StatefulSetSpec,
  status StatefulSetStatus
StatefulSetSpec
  replicas int32, selector LabelSelector, template PodTemplateSpec,
  volumeClaimTemplates []PersistentVolumeClaim, serviceName string,
  podManagementPolicy PodManagementPolicyType, updateStrategy StatefulSetUpdateStrategy,
  revisionHistoryLimit int32, minReadySeconds int32,
  persistentVolumeClaimRetentionPolicy StatefulSetPersistentVolumeClaimRetentionPolicy,
  ordinals StatefulSetOrdinals
PodManagementPolicyType
  = string
StatefulSetUpdateStrategy
  type StatefulSetUpdateStrategyType, rollingUpdate RollingUpdateStatefulSetStrategy
StatefulSetUpdateStrategyType
  = string
RollingUpdateStatefulSetStrategy
  partition int32, maxUnavailable intstr.IntOrString
StatefulSetPersistentVolumeClaimRetentionPolicy
  whenDeleted PersistentVolumeClaimRetentionPolicyType,
  whenScaled PersistentVolumeClaimRetentionPolicyType
PersistentVolumeClaimRetentionPolicyType
  = string
StatefulSetOrdinals
  start int32
StatefulSetStatus
  observedGeneration int64, replicas int32, readyReplicas int32, currentReplicas int32,
  updatedReplicas int32, currentRevision string, updateRevision string, collisionCount int32,
  conditions []StatefulSetCondition by type, availableReplicas int32
StatefulSetCondition
  type StatefulSetConditionType, status ConditionStatus, lastTransitionTime Time, reason string,
  message string
StatefulSetConditionType
  = string
IngressClass
  kind string, apiVersion string, metadata ObjectMeta, spec IngressClassSpec
IngressClassSpec
  controller string, parameters IngressClassParametersReference
IngressClassParametersReference
  apiGroup string, kind string, name string, scope string, namespace string
Ingress
  kind string, apiVersion string, metadata ObjectMeta, spec IngressSpec, status IngressStatus
IngressSpec
  ingressClassName string, defaultBackend IngressBackend, tls []IngressTLS, rules []IngressRule
IngressBackend
  service IngressServiceBackend, resource TypedLocalObjectReference
IngressServiceBackend
  name string, port ServiceBackendPort
ServiceBackendPort atomic
  name string, number int32
IngressTLS
  hosts []string, secretName string
IngressRule
  host string, http HTTPIngressRuleValue
HTTPIngressRuleValue
  paths []HTTPIngressPath
HTTPIngressPath
  path string, pathType PathType, backend IngressBackend
PathType
  = string
IngressStatus
  loadBalancer IngressLoadBalancerStatus
IngressLoadBalancerStatus
  ingress []IngressLoadBalancerIngress
IngressLoadBalancerIngress
  ip string, hostname string, ports []IngressPortStatus
IngressPortStatus
  port int32, protocol Protocol, error string
NetworkPolicy
  kind string, apiVersion string, metadata ObjectMeta, spec NetworkPolicySpec
NetworkPolicySpec
  podSelector LabelSelector, ingress []NetworkPolicyIngressRule, egress []NetworkPolicyEgressRule,
  policyTypes []PolicyType
NetworkPolicyIngressRule
  ports []NetworkPolicyPort, from []NetworkPolicyPeer
NetworkPolicyPort
  protocol Protocol, port intstr.IntOrString, endPort int32
NetworkPolicyPeer
  podSelector LabelSelector, namespaceSelector LabelSelector, ipBlock IPBlock
IPBlock
  cidr string, except []string
NetworkPolicyEgressRule
  ports []NetworkPolicyPort, to []NetworkPolicyPeer
PolicyType
  = string
CSIDriver
  kind string, apiVersion string, metadata ObjectMeta, spec CSIDriverSpec
CSIDriverSpec
  attachRequired bool, podInfoOnMount bool, volumeLifecycleModes []VolumeLifecycleMode apply -,
  storageCapacity bool, fsGroupPolicy FSGroupPolicy, tokenRequests []TokenRequest_storage,
  requiresRepublish bool, seLinuxMount bool, nodeAllocatableUpdatePeriodSeconds int64,
  serviceAccountTokenInSecrets bool, preventPodSchedulingIfMissing bool
VolumeLifecycleMode
  = string
FSGroupPolicy
  = string
TokenRequest_storage
  audience string, expirationSeconds int64
CSINode
  kind string, apiVersion string, metadata ObjectMeta, spec CSINodeSpec
CSINodeSpec
  drivers []CSINodeDriver by name
CSINodeDriver
  name string, nodeID string, topologyKeys []string, allocatable VolumeNodeResources
VolumeNodeResources
  count int32
CSIStorageCapacity
  kind string, apiVersion string, metadata ObjectMeta, nodeTopology LabelSelector,
  storageClassName string, capacity resource.Quantity, maximumVolumeSize resource.Quantity
StorageClass
  kind string, apiVersion string, metadata ObjectMeta, provisioner string,
  parameters map[string]string, reclaimPolicy PersistentVolumeReclaimPolicy, mountOptions []string,
  allowVolumeExpansion bool, volumeBindingMode VolumeBindingMode,
  allowedTopologies []TopologySelectorTerm
VolumeBindingMode
  = string
TopologySelectorTerm atomic
  matchLabelExpressions []TopologySelectorLabelRequirement
TopologySelectorLabelRequirement
  key string, values []string
VolumeAttachment
  kind string, apiVersion string, metadata ObjectMeta, spec VolumeAttachmentSpec,
  status VolumeAttachmentStatus
VolumeAttachmentSpec
  attacher string, source VolumeAttachmentSource, nodeName string
VolumeAttachmentSource
  persistentVolumeName string, inlineVolumeSpec PersistentVolumeSpec
VolumeAttachmentStatus
  attached bool, attachmentMetadata map[string]string, attachError VolumeError,
  detachError VolumeError
VolumeError
  time Time, message string, errorCode int32
VolumeAttributesClass
  kind string, apiVersion string, metadata ObjectMeta, driverName string,
  parameters map[string]string
MutatingAdmissionPolicy
  kind string, apiVersion string, metadata ObjectMeta, spec MutatingAdmissionPolicySpec
MutatingAdmissionPolicySpec
  paramKind ParamKind, matchConstraints MatchResources, variables []Variable, mutations []Mutation,
  failurePolicy FailurePolicyType, matchConditions []MatchCondition by name,
  reinvocationPolicy ReinvocationPolicyType
ParamKind atomic
  apiVersion string, kind string
MatchResources atomic
  namespaceSelector LabelSelector, objectSelector LabelSelector,
  resourceRules []NamedRuleWithOperations, excludeResourceRules []NamedRuleWithOperations,
  matchPolicy MatchPolicyType
NamedRuleWithOperations atomic
  resourceNames []string, operations []OperationType, apiGroups []string, apiVersions []string,
  resources []string, scope ScopeType
OperationType
  = string
ScopeType
  = string
MatchPolicyType
  = string
Variable atomic
  name string, expression string
Mutation
  patchType PatchType, applyConfiguration ApplyConfiguration, jsonPatch JSONPatch
PatchType
  = string
ApplyConfiguration
  expression string
JSONPatch
  expression string
FailurePolicyType
  = string
MatchCondition
  name string, expression string
ReinvocationPolicyType
  = string
MutatingAdmissionPolicyBinding
  kind string, apiVersion string, metadata ObjectMeta, spec MutatingAdmissionPolicyBindingSpec
MutatingAdmissionPolicyBindingSpec
  policyName string, paramRef ParamRef, matchResources MatchResources
ParamRef atomic
  name string, namespace string, selector LabelSelector,
  parameterNotFoundAction ParameterNotFoundActionType
ParameterNotFoundActionType
  = string
MutatingWebhookConfiguration
  kind string, apiVersion string, metadata ObjectMeta, webhooks []MutatingWebhook by name
MutatingWebhook
  name string, clientConfig WebhookClientConfig, rules []RuleWithOperations,
  failurePolicy FailurePolicyType, matchPolicy MatchPolicyType, namespaceSelector LabelSelector,
  objectSelector LabelSelector, sideEffects SideEffectClass, timeoutSeconds int32,
  admissionReviewVersions []string, reinvocationPolicy ReinvocationPolicyType,
  matchConditions []MatchCondition by name
WebhookClientConfig
  url string, service ServiceReference, caBundle []byte
ServiceReference
  namespace string, name string, path string, port int32
RuleWithOperations
  operations []OperationType, apiGroups []string, apiVersions []string, resources []string,
  scope ScopeType
SideEffectClass
  = string
ValidatingAdmissionPolicy
  kind string, apiVersion string, metadata ObjectMeta, spec ValidatingAdmissionPolicySpec,
  status ValidatingAdmissionPolicyStatus
ValidatingAdmissionPolicySpec
  paramKind ParamKind, matchConstraints MatchResources, validations []Validation,
  failurePolicy FailurePolicyType, auditAnnotations []AuditAnnotation,
  matchConditions []MatchCondition by name, variables []Variable by name
Validation
  expression string, message string, reason StatusReason, messageExpression string
StatusReason
  = string
AuditAnnotation
  key string, valueExpression string
ValidatingAdmissionPolicyStatus
  observedGeneration int64, typeChecking TypeChecking, conditions []Condition apply type
TypeChecking
  expressionWarnings []ExpressionWarning
ExpressionWarning
  fieldRef string, warning string
ValidatingAdmissionPolicyBinding
  kind string, apiVersion string, metadata ObjectMeta, spec ValidatingAdmissionPolicyBindingSpec
ValidatingAdmissionPolicyBindingSpec
  policyName string, paramRef ParamRef, matchResources MatchResources,
  validationActions []ValidationAction apply -
ValidationAction
  = string
ValidatingWebhookConfiguration
  kind string, apiVersion string, metadata ObjectMeta, webhooks []ValidatingWebhook by name
ValidatingWebhook
  name string, clientConfig WebhookClientConfig, rules []RuleWithOperations,
  failurePolicy FailurePolicyType, matchPolicy MatchPolicyType, namespaceSelector LabelSelector,
  objectSelector LabelSelector, sideEffects SideEffectClass, timeoutSeconds int32,
  admissionReviewVersions []string, matchConditions []MatchCondition by name
RuntimeClass
  kind string, apiVersion string, metadata ObjectMeta, handler string, overhead Overhead,
  scheduling Scheduling
Overhead
  podFixed ResourceList
Scheduling
  nodeSelector map[string]string atomic, tolerations []Toleration
DeviceClass
  kind string, apiVersion string, metadata ObjectMeta, spec DeviceClassSpec
DeviceClassSpec
  selectors []DeviceSelector, config []DeviceClassConfiguration, extendedResourceName string
DeviceSelector
  cel CELDeviceSelector
CELDeviceSelector
  expression string
DeviceClassConfiguration
  opaque OpaqueDeviceConfiguration
OpaqueDeviceConfiguration
  driver string, parameters runtime.RawExtension
ResourceClaim
  kind string, apiVersion string, metadata ObjectMeta, spec ResourceClaimSpec,
  status ResourceClaimStatus
ResourceClaimSpec
  devices DeviceClaim
DeviceClaim
  requests []DeviceRequest, constraints []DeviceConstraint, config []DeviceClaimConfiguration
DeviceRequest
  name string, exactly ExactDeviceRequest, firstAvailable []DeviceSubRequest
ExactDeviceRequest
  deviceClassName string, selectors []DeviceSelector, allocationMode DeviceAllocationMode,
  count int64, adminAccess bool, tolerations []DeviceToleration, capacity CapacityRequirements
DeviceAllocationMode
  = string
DeviceToleration
  key string, operator DeviceTolerationOperator, value string, effect DeviceTaintEffect,
  tolerationSeconds int64
DeviceTolerationOperator
  = string
DeviceTaintEffect
  = string
CapacityRequirements
  requests map[QualifiedName]resource.Quantity
QualifiedName
  = string
DeviceSubRequest
  name string, deviceClassName string, selectors []DeviceSelector,
  allocationMode DeviceAllocationMode, count int64, tolerations []DeviceToleration,
  capacity CapacityRequirements
DeviceConstraint
  requests []string, matchAttribute FullyQualifiedName, distinctAttribute FullyQualifiedName
FullyQualifiedName
  = string
DeviceClaimConfiguration
  requests []string, opaque OpaqueDeviceConfiguration
ResourceClaimStatus
  allocation AllocationResult, reservedFor []ResourceClaimConsumerReference by uid,
  devices []AllocatedDeviceStatus apply driver+device+pool+shareID
AllocationResult
  devices DeviceAllocationResult, nodeSelector NodeSelector, allocationTimestamp *Time
DeviceAllocationResult
  results []DeviceRequestAllocationResult, config []DeviceAllocationConfiguration
DeviceRequestAllocationResult
  request string, driver string, pool string, device string, adminAccess bool,
  tolerations []DeviceToleration, bindingConditions []string, bindingFailureConditions []string,
  shareID types.UID, consumedCapacity map[QualifiedName]resource.Quantity
DeviceAllocationConfiguration
  source AllocationConfigSource, requests []string, opaque OpaqueDeviceConfiguration
AllocationConfigSource
  = string
ResourceClaimConsumerReference
  apiGroup string, resource string, name string, uid types.UID
AllocatedDeviceStatus
  driver string, pool string, device string, shareID string, conditions []Condition apply type,
  data runtime.RawExtension, networkData NetworkDeviceData
NetworkDeviceData
  interfaceName string, ips []string, hardwareAddress string
ResourceClaimTemplate
  kind string, apiVersion string, metadata ObjectMeta, spec ResourceClaimTemplateSpec
ResourceClaimTemplateSpec
  metadata ObjectMeta, spec ResourceClaimSpec
ResourceSlice
  kind string, apiVersion string, metadata ObjectMeta, spec ResourceSliceSpec
ResourceSliceSpec
  driver string, pool ResourcePool, nodeName string, nodeSelector NodeSelector, allNodes bool,
  devices []Device, perDeviceNodeSelection bool, sharedCounters []CounterSet
ResourcePool
  name string, generation int64, resourceSliceCount int64
Device
  name string, attributes map[QualifiedName]DeviceAttribute,
  capacity map[QualifiedName]DeviceCapacity, consumesCounters []DeviceCounterConsumption,
  nodeName string, nodeSelector NodeSelector, allNodes bool, taints []DeviceTaint,
  bindsToNode bool, bindingConditions []string, bindingFailureConditions []string,
  allowMultipleAllocations bool,
  nodeAllocatableResourceMappings map[ResourceName]NodeAllocatableResourceMapping
DeviceAttribute
  int int64, bool bool, string string, version string, ints []int64, bools []bool,
  strings []string, versions []string
DeviceCapacity
  value resource.Quantity, requestPolicy CapacityRequestPolicy
CapacityRequestPolicy
  default resource.Quantity, validValues []resource.Quantity,
  validRange CapacityRequestPolicyRange
CapacityRequestPolicyRange
  min resource.Quantity, max resource.Quantity, step resource.Quantity
DeviceCounterConsumption
  counterSet string, counters map[string]Counter
Counter
  value resource.Quantity
DeviceTaint
  key string, value string, effect DeviceTaintEffect, timeAdded *Time
NodeAllocatableResourceMapping
  capacityKey QualifiedName, allocationMultiplier resource.Quantity
CounterSet
  name string, counters map[string]Counter
FlowSchema
  kind string, apiVersion string, metadata ObjectMeta, spec FlowSchemaSpec,
  status FlowSchemaStatus
FlowSchemaSpec
  priorityLevelConfiguration PriorityLevelConfigurationReference, matchingPrecedence int32,
  distinguisherMethod FlowDistinguisherMethod, rules []PolicyRulesWithSubjects
PriorityLevelConfigurationReference
  name string
FlowDistinguisherMethod
  type FlowDistinguisherMethodType
FlowDistinguisherMethodType
  = string
PolicyRulesWithSubjects
  subjects []Subject_flowcontrol, resourceRules []ResourcePolicyRule,
  nonResourceRules []NonResourcePolicyRule
Subject_flowcontrol
  kind SubjectKind, user UserSubject, group GroupSubject, serviceAccount ServiceAccountSubject
SubjectKind
  = string
UserSubject
  name string
GroupSubject
  name string
ServiceAccountSubject
  namespace string, name string
ResourcePolicyRule
  verbs []string apply -, apiGroups []string apply -, resources []string apply -,
  clusterScope bool, namespaces []string apply -
NonResourcePolicyRule
  verbs []string apply -, nonResourceURLs []string apply -
FlowSchemaStatus
  conditions []FlowSchemaCondition by type
FlowSchemaCondition
  type FlowSchemaConditionType, status ConditionStatus, lastTransitionTime Time, reason string,
  message string
FlowSchemaConditionType
  = string
PriorityLevelConfiguration
  kind string, apiVersion string, metadata ObjectMeta, spec PriorityLevelConfigurationSpec,
  status PriorityLevelConfigurationStatus
PriorityLevelConfigurationSpec
  type PriorityLevelEnablement, limited LimitedPriorityLevelConfiguration,
  exempt ExemptPriorityLevelConfiguration
PriorityLevelEnablement
  = string
LimitedPriorityLevelConfiguration
  nominalConcurrencyShares int32, limitResponse LimitResponse, lendablePercent int32,
  borrowingLimitPercent int32
LimitResponse
  type LimitResponseType, queuing QueuingConfiguration
LimitResponseType
  = string
QueuingConfiguration
  queues int32, handSize int32, queueLengthLimit int32
ExemptPriorityLevelConfiguration
  nominalConcurrencyShares int32, lendablePercent int32
PriorityLevelConfigurationStatus
  conditions []PriorityLevelConfigurationCondition by type
PriorityLevelConfigurationCondition
  type PriorityLevelConfigurationConditionType, status ConditionStatus, lastTransitionTime Time,
  reason string, message string
PriorityLevelConfigurationConditionType
  = string
ComponentStatus
  kind string, apiVersion string, metadata ObjectMeta, conditions []ComponentCondition by type
ComponentCondition
  type ComponentConditionType, status ConditionStatus, message string, error string
ComponentConditionType
  = string
IPAddress
  kind string, apiVersion string, metadata ObjectMeta, spec IPAddressSpec
IPAddressSpec
  parentRef ParentReference
ParentReference
  group string, resource string, namespace string, name string
ServiceCIDR
  kind string, apiVersion string, metadata ObjectMeta, spec ServiceCIDRSpec,
  status ServiceCIDRStatus
ServiceCIDRSpec
  cidrs []string
ServiceCIDRStatus
  conditions []Condition by type
Event_events
  kind string, apiVersion string, metadata ObjectMeta, eventTime MicroTime,
  series EventSeries_events, reportingController string, reportingInstance string, action string,
  reason string, regarding ObjectReference, related ObjectReference, note string, type string,
  deprecatedSource EventSource, deprecatedFirstTimestamp Time, deprecatedLastTimestamp Time,
  deprecatedCount int32
EventSeries_events
  count int32, lastObservedTime MicroTime
HorizontalPodAutoscaler_autoscaling
  kind string, apiVersion string, metadata ObjectMeta,
  spec HorizontalPodAutoscalerSpec_autoscaling, status HorizontalPodAutoscalerStatus_autoscaling
HorizontalPodAutoscalerSpec_autoscaling
  scaleTargetRef CrossVersionObjectReference_autoscaling, minReplicas int32, maxReplicas int32,
  targetCPUUtilizationPercentage int32
CrossVersionObjectReference_autoscaling atomic
  kind string, name string, apiVersion string
HorizontalPodAutoscalerStatus_autoscaling
  observedGeneration int64, lastScaleTime *Time, currentReplicas int32, desiredReplicas int32,
  currentCPUUtilizationPercentage int32
`;
