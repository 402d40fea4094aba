/**
 * The Go types of the API kinds. Each type is followed by its fields' JSON names and types, and
 * `=` marks a type alias.
 *
 * A field's type may be followed by its merge strategy:
 * - `by KEY`: list items are matched by that key
 * - `set`: a list of scalars is merged as a set
 * - `merge`, `apply`: only for a strategic merge patch, or only for server-side apply
 * - `atomic`: the value is replaced as a whole
 * - `retain`: keys that a patch omits are removed
 *
 * `npm run tables` writes this file.
 *
 * Source: k8s.io/api and k8s.io/apimachinery, release 1.36
 */
export const typeTable = `
TypeMeta
  kind string, apiVersion string
ConfigMap
  kind string, apiVersion string, metadata ObjectMeta, immutable bool, data map[string]string,
  binaryData map[string][]byte
ObjectMeta
  name string, generateName string, namespace string, selfLink string, uid types.UID,
  resourceVersion string, generation int64, creationTimestamp Time, deletionTimestamp *Time,
  deletionGracePeriodSeconds int64, labels map[string]string, annotations map[string]string,
  ownerReferences []OwnerReference by uid, finalizers []string set,
  managedFields []ManagedFieldsEntry
OwnerReference atomic
  apiVersion string, kind string, name string, uid types.UID, controller bool,
  blockOwnerDeletion bool
ManagedFieldsEntry
  manager string, operation ManagedFieldsOperationType, apiVersion string, time *Time,
  fieldsType string, fieldsV1 FieldsV1, subresource string
ManagedFieldsOperationType
  = string
Endpoints
  kind string, apiVersion string, metadata ObjectMeta, subsets []EndpointSubset
EndpointSubset
  addresses []EndpointAddress, notReadyAddresses []EndpointAddress, ports []EndpointPort
EndpointAddress atomic
  ip string, hostname string, nodeName string, targetRef ObjectReference
ObjectReference atomic
  kind string, namespace string, name string, uid types.UID, apiVersion string,
  resourceVersion string, fieldPath string
EndpointPort atomic
  name string, port int32, protocol Protocol, appProtocol string
Protocol
  = string
Event
  kind string, apiVersion string, metadata ObjectMeta, involvedObject ObjectReference,
  reason string, message string, source EventSource, firstTimestamp Time, lastTimestamp Time,
  count int32, type string, eventTime MicroTime, series EventSeries, action string,
  related ObjectReference, reportingComponent string, reportingInstance string
EventSource
  component string, host string
EventSeries
  count int32, lastObservedTime MicroTime
Namespace
  kind string, apiVersion string, metadata ObjectMeta, spec NamespaceSpec, status NamespaceStatus
NamespaceSpec
  finalizers []FinalizerName
FinalizerName
  = string
NamespaceStatus
  phase NamespacePhase, conditions []NamespaceCondition by type
NamespacePhase
  = string
NamespaceCondition
  type NamespaceConditionType, status ConditionStatus, lastTransitionTime Time, reason string,
  message string
NamespaceConditionType
  = string
ConditionStatus
  = string
Node
  kind string, apiVersion string, metadata ObjectMeta, spec NodeSpec, status NodeStatus
NodeSpec
  podCIDR string, podCIDRs []string set, providerID string, unschedulable bool, taints []Taint,
  configSource NodeConfigSource, externalID string
Taint
  key string, value string, effect TaintEffect, timeAdded *Time
TaintEffect
  = string
NodeConfigSource
  configMap ConfigMapNodeConfigSource
ConfigMapNodeConfigSource
  namespace string, name string, uid types.UID, resourceVersion string, kubeletConfigKey string
NodeStatus
  capacity ResourceList, allocatable ResourceList, phase NodePhase,
  conditions []NodeCondition by type, addresses []NodeAddress by type,
  daemonEndpoints NodeDaemonEndpoints, nodeInfo NodeSystemInfo, images []ContainerImage,
  volumesInUse []UniqueVolumeName, volumesAttached []AttachedVolume, config NodeConfigStatus,
  runtimeHandlers []NodeRuntimeHandler, features NodeFeatures, declaredFeatures []string
ResourceList
  = map[ResourceName]resource.Quantity
ResourceName
  = string
NodePhase
  = string
NodeCondition
  type NodeConditionType, status ConditionStatus, lastHeartbeatTime Time, lastTransitionTime Time,
  reason string, message string
NodeConditionType
  = string
NodeAddress
  type NodeAddressType, address string
NodeAddressType
  = string
NodeDaemonEndpoints
  kubeletEndpoint DaemonEndpoint
DaemonEndpoint
  Port int32
NodeSystemInfo
  machineID string, systemUUID string, bootID string, kernelVersion string, osImage string,
  containerRuntimeVersion string, kubeletVersion string, kubeProxyVersion string,
  operatingSystem string, architecture string, swap NodeSwapStatus
NodeSwapStatus
  capacity int64
ContainerImage
  names []string, sizeBytes int64
UniqueVolumeName
  = string
AttachedVolume
  name UniqueVolumeName, devicePath string
NodeConfigStatus
  assigned NodeConfigSource, active NodeConfigSource, lastKnownGood NodeConfigSource, error string
NodeRuntimeHandler
  name string, features NodeRuntimeHandlerFeatures
NodeRuntimeHandlerFeatures
  recursiveReadOnlyMounts bool, userNamespaces bool
NodeFeatures
  supplementalGroupsPolicy bool
Pod
  kind string, apiVersion string, metadata ObjectMeta, spec PodSpec, status PodStatus
PodSpec
  volumes []Volume by name retain, initContainers []Container by name,
  containers []Container by name, ephemeralContainers []EphemeralContainer by name,
  restartPolicy RestartPolicy, terminationGracePeriodSeconds int64, activeDeadlineSeconds int64,
  dnsPolicy DNSPolicy, nodeSelector map[string]string atomic, serviceAccountName string,
  serviceAccount string, automountServiceAccountToken bool, nodeName string, hostNetwork bool,
  hostPID bool, hostIPC bool, shareProcessNamespace bool, securityContext PodSecurityContext,
  imagePullSecrets []LocalObjectReference by name, hostname string, subdomain string,
  affinity Affinity, schedulerName string, tolerations []Toleration, hostAliases []HostAlias by ip,
  priorityClassName string, priority int32, dnsConfig PodDNSConfig,
  readinessGates []PodReadinessGate, runtimeClassName string, enableServiceLinks bool,
  preemptionPolicy PreemptionPolicy, overhead ResourceList,
  topologySpreadConstraints []TopologySpreadConstraint by topologyKey+whenUnsatisfiable,
  setHostnameAsFQDN bool, os PodOS, hostUsers bool, schedulingGates []PodSchedulingGate by name,
  resourceClaims []PodResourceClaim by name retain, resources ResourceRequirements,
  hostnameOverride string, schedulingGroup PodSchedulingGroup
Volume
  name string, hostPath HostPathVolumeSource, emptyDir EmptyDirVolumeSource,
  gcePersistentDisk GCEPersistentDiskVolumeSource,
  awsElasticBlockStore AWSElasticBlockStoreVolumeSource, gitRepo GitRepoVolumeSource,
  secret SecretVolumeSource, nfs NFSVolumeSource, iscsi ISCSIVolumeSource,
  glusterfs GlusterfsVolumeSource, persistentVolumeClaim PersistentVolumeClaimVolumeSource,
  rbd RBDVolumeSource, flexVolume FlexVolumeSource, cinder CinderVolumeSource,
  cephfs CephFSVolumeSource, flocker FlockerVolumeSource, downwardAPI DownwardAPIVolumeSource,
  fc FCVolumeSource, azureFile AzureFileVolumeSource, configMap ConfigMapVolumeSource,
  vsphereVolume VsphereVirtualDiskVolumeSource, quobyte QuobyteVolumeSource,
  azureDisk AzureDiskVolumeSource, photonPersistentDisk PhotonPersistentDiskVolumeSource,
  projected ProjectedVolumeSource, portworxVolume PortworxVolumeSource,
  scaleIO ScaleIOVolumeSource, storageos StorageOSVolumeSource, csi CSIVolumeSource,
  ephemeral EphemeralVolumeSource, image ImageVolumeSource
HostPathVolumeSource
  path string, type HostPathType
HostPathType
  = string
EmptyDirVolumeSource
  medium StorageMedium, sizeLimit resource.Quantity
StorageMedium
  = string
GCEPersistentDiskVolumeSource
  pdName string, fsType string, partition int32, readOnly bool
AWSElasticBlockStoreVolumeSource
  volumeID string, fsType string, partition int32, readOnly bool
GitRepoVolumeSource
  repository string, revision string, directory string
SecretVolumeSource
  secretName string, items []KeyToPath, defaultMode int32, optional bool
KeyToPath
  key string, path string, mode int32
NFSVolumeSource
  server string, path string, readOnly bool
ISCSIVolumeSource
  targetPortal string, iqn string, lun int32, iscsiInterface string, fsType string, readOnly bool,
  portals []string, chapAuthDiscovery bool, chapAuthSession bool, secretRef LocalObjectReference,
  initiatorName string
LocalObjectReference atomic
  name string
GlusterfsVolumeSource
  endpoints string, path string, readOnly bool
PersistentVolumeClaimVolumeSource
  claimName string, readOnly bool
RBDVolumeSource
  monitors []string, image string, fsType string, pool string, user string, keyring string,
  secretRef LocalObjectReference, readOnly bool
FlexVolumeSource
  driver string, fsType string, secretRef LocalObjectReference, readOnly bool,
  options map[string]string
CinderVolumeSource
  volumeID string, fsType string, readOnly bool, secretRef LocalObjectReference
CephFSVolumeSource
  monitors []string, path string, user string, secretFile string, secretRef LocalObjectReference,
  readOnly bool
FlockerVolumeSource
  datasetName string, datasetUUID string
DownwardAPIVolumeSource
  items []DownwardAPIVolumeFile, defaultMode int32
DownwardAPIVolumeFile
  path string, fieldRef ObjectFieldSelector, resourceFieldRef ResourceFieldSelector, mode int32
ObjectFieldSelector atomic
  apiVersion string, fieldPath string
ResourceFieldSelector atomic
  containerName string, resource string, divisor resource.Quantity
FCVolumeSource
  targetWWNs []string, lun int32, fsType string, readOnly bool, wwids []string
AzureFileVolumeSource
  secretName string, shareName string, readOnly bool
ConfigMapVolumeSource
  name string, items []KeyToPath, defaultMode int32, optional bool
VsphereVirtualDiskVolumeSource
  volumePath string, fsType string, storagePolicyName string, storagePolicyID string
QuobyteVolumeSource
  registry string, volume string, readOnly bool, user string, group string, tenant string
AzureDiskVolumeSource
  diskName string, diskURI string, cachingMode AzureDataDiskCachingMode, fsType string,
  readOnly bool, kind AzureDataDiskKind
AzureDataDiskCachingMode
  = string
AzureDataDiskKind
  = string
PhotonPersistentDiskVolumeSource
  pdID string, fsType string
ProjectedVolumeSource
  sources []VolumeProjection, defaultMode int32
VolumeProjection
  secret SecretProjection, downwardAPI DownwardAPIProjection, configMap ConfigMapProjection,
  serviceAccountToken ServiceAccountTokenProjection,
  clusterTrustBundle ClusterTrustBundleProjection, podCertificate PodCertificateProjection
SecretProjection
  name string, items []KeyToPath, optional bool
DownwardAPIProjection
  items []DownwardAPIVolumeFile
ConfigMapProjection
  name string, items []KeyToPath, optional bool
ServiceAccountTokenProjection
  audience string, expirationSeconds int64, path string
ClusterTrustBundleProjection
  name string, signerName string, labelSelector LabelSelector, optional bool, path string
LabelSelector atomic
  matchLabels map[string]string, matchExpressions []LabelSelectorRequirement
LabelSelectorRequirement
  key string, operator LabelSelectorOperator, values []string
LabelSelectorOperator
  = string
PodCertificateProjection
  signerName string, keyType string, maxExpirationSeconds int32, credentialBundlePath string,
  keyPath string, certificateChainPath string, userAnnotations map[string]string
PortworxVolumeSource
  volumeID string, fsType string, readOnly bool
ScaleIOVolumeSource
  gateway string, system string, secretRef LocalObjectReference, sslEnabled bool,
  protectionDomain string, storagePool string, storageMode string, volumeName string,
  fsType string, readOnly bool
StorageOSVolumeSource
  volumeName string, volumeNamespace string, fsType string, readOnly bool,
  secretRef LocalObjectReference
CSIVolumeSource
  driver string, readOnly bool, fsType string, volumeAttributes map[string]string,
  nodePublishSecretRef LocalObjectReference
EphemeralVolumeSource
  volumeClaimTemplate PersistentVolumeClaimTemplate
PersistentVolumeClaimTemplate
  metadata ObjectMeta, spec PersistentVolumeClaimSpec
PersistentVolumeClaimSpec
  accessModes []PersistentVolumeAccessMode, selector LabelSelector,
  resources VolumeResourceRequirements, volumeName string, storageClassName string,
  volumeMode PersistentVolumeMode, dataSource TypedLocalObjectReference,
  dataSourceRef TypedObjectReference, volumeAttributesClassName string
PersistentVolumeAccessMode
  = string
VolumeResourceRequirements
  limits ResourceList, requests ResourceList
PersistentVolumeMode
  = string
TypedLocalObjectReference atomic
  apiGroup string, kind string, name string
TypedObjectReference
  apiGroup string, kind string, name string, namespace string
ImageVolumeSource
  reference string, pullPolicy PullPolicy
PullPolicy
  = string
Container
  name string, image string, command []string, args []string, workingDir string,
  ports []ContainerPort by containerPort+protocol, envFrom []EnvFromSource, env []EnvVar by name,
  resources ResourceRequirements, resizePolicy []ContainerResizePolicy,
  restartPolicy ContainerRestartPolicy, restartPolicyRules []ContainerRestartRule,
  volumeMounts []VolumeMount by mountPath, volumeDevices []VolumeDevice by devicePath,
  livenessProbe Probe, readinessProbe Probe, startupProbe Probe, lifecycle Lifecycle,
  terminationMessagePath string, terminationMessagePolicy TerminationMessagePolicy,
  imagePullPolicy PullPolicy, securityContext SecurityContext, stdin bool, stdinOnce bool,
  tty bool
ContainerPort
  name string, hostPort int32, containerPort int32, protocol Protocol, hostIP string
EnvFromSource
  prefix string, configMapRef ConfigMapEnvSource, secretRef SecretEnvSource
ConfigMapEnvSource
  name string, optional bool
SecretEnvSource
  name string, optional bool
EnvVar
  name string, value string, valueFrom EnvVarSource
EnvVarSource
  fieldRef ObjectFieldSelector, resourceFieldRef ResourceFieldSelector,
  configMapKeyRef ConfigMapKeySelector, secretKeyRef SecretKeySelector, fileKeyRef FileKeySelector
ConfigMapKeySelector atomic
  name string, key string, optional bool
SecretKeySelector atomic
  name string, key string, optional bool
FileKeySelector atomic
  volumeName string, path string, key string, optional bool
ResourceRequirements
  limits ResourceList, requests ResourceList, claims []ResourceClaim_core apply name
ResourceClaim_core
  name string, request string
ContainerResizePolicy
  resourceName ResourceName, restartPolicy ResourceResizeRestartPolicy
ResourceResizeRestartPolicy
  = string
ContainerRestartPolicy
  = string
ContainerRestartRule
  action ContainerRestartRuleAction, exitCodes ContainerRestartRuleOnExitCodes
ContainerRestartRuleAction
  = string
ContainerRestartRuleOnExitCodes
  operator ContainerRestartRuleOnExitCodesOperator, values []int32 apply -
ContainerRestartRuleOnExitCodesOperator
  = string
VolumeMount
  name string, readOnly bool, recursiveReadOnly RecursiveReadOnlyMode, mountPath string,
  subPath string, mountPropagation MountPropagationMode, subPathExpr string
RecursiveReadOnlyMode
  = string
MountPropagationMode
  = string
VolumeDevice
  name string, devicePath string
Probe
  exec ExecAction, httpGet HTTPGetAction, tcpSocket TCPSocketAction, grpc GRPCAction,
  initialDelaySeconds int32, timeoutSeconds int32, periodSeconds int32, successThreshold int32,
  failureThreshold int32, terminationGracePeriodSeconds int64
ExecAction
  command []string
HTTPGetAction
  path string, port intstr.IntOrString, host string, scheme URIScheme, httpHeaders []HTTPHeader
URIScheme
  = string
HTTPHeader
  name string, value string
TCPSocketAction
  port intstr.IntOrString, host string
GRPCAction
  port int32, service string
Lifecycle
  postStart LifecycleHandler, preStop LifecycleHandler, stopSignal Signal
LifecycleHandler
  exec ExecAction, httpGet HTTPGetAction, tcpSocket TCPSocketAction, sleep SleepAction
SleepAction
  seconds int64
Signal
  = string
TerminationMessagePolicy
  = string
SecurityContext
  capabilities Capabilities, privileged bool, seLinuxOptions SELinuxOptions,
  windowsOptions WindowsSecurityContextOptions, runAsUser int64, runAsGroup int64,
  runAsNonRoot bool, readOnlyRootFilesystem bool, allowPrivilegeEscalation bool,
  procMount ProcMountType, seccompProfile SeccompProfile, appArmorProfile AppArmorProfile
Capabilities
  add []Capability, drop []Capability
Capability
  = string
SELinuxOptions
  user string, role string, type string, level string
WindowsSecurityContextOptions
  gmsaCredentialSpecName string, gmsaCredentialSpec string, runAsUserName string, hostProcess bool
ProcMountType
  = string
SeccompProfile
  type SeccompProfileType, localhostProfile string
SeccompProfileType
  = string
AppArmorProfile
  type AppArmorProfileType, localhostProfile string
AppArmorProfileType
  = string
EphemeralContainer
  name string, image string, command []string, args []string, workingDir string,
  ports []ContainerPort by containerPort+protocol, envFrom []EnvFromSource, env []EnvVar by name,
  resources ResourceRequirements, resizePolicy []ContainerResizePolicy,
  restartPolicy ContainerRestartPolicy, restartPolicyRules []ContainerRestartRule,
  volumeMounts []VolumeMount by mountPath, volumeDevices []VolumeDevice by devicePath,
  livenessProbe Probe, readinessProbe Probe, startupProbe Probe, lifecycle Lifecycle,
  terminationMessagePath string, terminationMessagePolicy TerminationMessagePolicy,
  imagePullPolicy PullPolicy, securityContext SecurityContext, stdin bool, stdinOnce bool,
  tty bool, targetContainerName string
RestartPolicy
  = string
DNSPolicy
  = string
PodSecurityContext
  seLinuxOptions SELinuxOptions, windowsOptions WindowsSecurityContextOptions, runAsUser int64,
  runAsGroup int64, runAsNonRoot bool, supplementalGroups []int64,
  supplementalGroupsPolicy SupplementalGroupsPolicy, fsGroup int64, sysctls []Sysctl,
  fsGroupChangePolicy PodFSGroupChangePolicy, seccompProfile SeccompProfile,
  appArmorProfile AppArmorProfile, seLinuxChangePolicy PodSELinuxChangePolicy
SupplementalGroupsPolicy
  = string
Sysctl
  name string, value string
PodFSGroupChangePolicy
  = string
PodSELinuxChangePolicy
  = string
Affinity
  nodeAffinity NodeAffinity, podAffinity PodAffinity, podAntiAffinity PodAntiAffinity
NodeAffinity
  requiredDuringSchedulingIgnoredDuringExecution NodeSelector,
  preferredDuringSchedulingIgnoredDuringExecution []PreferredSchedulingTerm
NodeSelector atomic
  nodeSelectorTerms []NodeSelectorTerm
NodeSelectorTerm atomic
  matchExpressions []NodeSelectorRequirement, matchFields []NodeSelectorRequirement
NodeSelectorRequirement
  key string, operator NodeSelectorOperator, values []string
NodeSelectorOperator
  = string
PreferredSchedulingTerm
  weight int32, preference NodeSelectorTerm
PodAffinity
  requiredDuringSchedulingIgnoredDuringExecution []PodAffinityTerm,
  preferredDuringSchedulingIgnoredDuringExecution []WeightedPodAffinityTerm
PodAffinityTerm
  labelSelector LabelSelector, namespaces []string, topologyKey string,
  namespaceSelector LabelSelector, matchLabelKeys []string, mismatchLabelKeys []string
WeightedPodAffinityTerm
  weight int32, podAffinityTerm PodAffinityTerm
PodAntiAffinity
  requiredDuringSchedulingIgnoredDuringExecution []PodAffinityTerm,
  preferredDuringSchedulingIgnoredDuringExecution []WeightedPodAffinityTerm
Toleration
  key string, operator TolerationOperator, value string, effect TaintEffect,
  tolerationSeconds int64
TolerationOperator
  = string
HostAlias
  ip string, hostnames []string
PodDNSConfig
  nameservers []string, searches []string, options []PodDNSConfigOption
PodDNSConfigOption
  name string, value string
PodReadinessGate
  conditionType PodConditionType
PodConditionType
  = string
PreemptionPolicy
  = string
TopologySpreadConstraint
  maxSkew int32, topologyKey string, whenUnsatisfiable UnsatisfiableConstraintAction,
  labelSelector LabelSelector, minDomains int32, nodeAffinityPolicy NodeInclusionPolicy,
  nodeTaintsPolicy NodeInclusionPolicy, matchLabelKeys []string
UnsatisfiableConstraintAction
  = string
NodeInclusionPolicy
  = string
PodOS
  name OSName
OSName
  = string
PodSchedulingGate
  name string
PodResourceClaim
  name string, resourceClaimName string, resourceClaimTemplateName string
PodSchedulingGroup
  podGroupName string
PodStatus
  observedGeneration int64, phase PodPhase, conditions []PodCondition by type, message string,
  reason string, nominatedNodeName string, hostIP string, hostIPs []HostIP merge ip, podIP string,
  podIPs []PodIP by ip, startTime *Time, initContainerStatuses []ContainerStatus,
  containerStatuses []ContainerStatus, qosClass PodQOSClass,
  ephemeralContainerStatuses []ContainerStatus, resize PodResizeStatus,
  resourceClaimStatuses []PodResourceClaimStatus by name retain,
  extendedResourceClaimStatus PodExtendedResourceClaimStatus, allocatedResources ResourceList,
  resources ResourceRequirements,
  nodeAllocatableResourceClaimStatuses []NodeAllocatableResourceClaimStatus
PodPhase
  = string
PodCondition
  type PodConditionType, observedGeneration int64, status ConditionStatus, lastProbeTime Time,
  lastTransitionTime Time, reason string, message string
HostIP
  ip string
PodIP
  ip string
ContainerStatus
  name string, state ContainerState, lastState ContainerState, ready bool, restartCount int32,
  image string, imageID string, containerID string, started bool, allocatedResources ResourceList,
  resources ResourceRequirements, volumeMounts []VolumeMountStatus by mountPath,
  user ContainerUser, allocatedResourcesStatus []ResourceStatus by name, stopSignal Signal
ContainerState
  waiting ContainerStateWaiting, running ContainerStateRunning,
  terminated ContainerStateTerminated
ContainerStateWaiting
  reason string, message string
ContainerStateRunning
  startedAt Time
ContainerStateTerminated
  exitCode int32, signal int32, reason string, message string, startedAt Time, finishedAt Time,
  containerID string
VolumeMountStatus
  name string, mountPath string, readOnly bool, recursiveReadOnly RecursiveReadOnlyMode,
  volumeStatus VolumeStatus
VolumeStatus
  image ImageVolumeStatus
ImageVolumeStatus
  imageRef string
ContainerUser
  linux LinuxContainerUser
LinuxContainerUser
  uid int64, gid int64, supplementalGroups []int64
ResourceStatus
  name ResourceName, resources []ResourceHealth apply resourceID
ResourceHealth
  resourceID ResourceID, health ResourceHealthStatus, message string
ResourceID
  = string
ResourceHealthStatus
  = string
PodQOSClass
  = string
PodResizeStatus
  = string
PodResourceClaimStatus
  name string, resourceClaimName string
PodExtendedResourceClaimStatus
  requestMappings []ContainerExtendedResourceRequest, resourceClaimName string
ContainerExtendedResourceRequest
  containerName string, resourceName string, requestName string
NodeAllocatableResourceClaimStatus
  resourceClaimName string, containers []string apply -,
  resources map[ResourceName]resource.Quantity
Secret
  kind string, apiVersion string, metadata ObjectMeta, immutable bool, data map[string][]byte,
  stringData map[string]string, type SecretType
SecretType
  = string
ServiceAccount
  kind string, apiVersion string, metadata ObjectMeta, secrets []ObjectReference by name,
  imagePullSecrets []LocalObjectReference, automountServiceAccountToken bool
Service
  kind string, apiVersion string, metadata ObjectMeta, spec ServiceSpec, status ServiceStatus
ServiceSpec
  ports []ServicePort by port+protocol, selector map[string]string atomic, clusterIP string,
  clusterIPs []string, type ServiceType, externalIPs []string, sessionAffinity ServiceAffinity,
  loadBalancerIP string, loadBalancerSourceRanges []string, externalName string,
  externalTrafficPolicy ServiceExternalTrafficPolicy, healthCheckNodePort int32,
  publishNotReadyAddresses bool, sessionAffinityConfig SessionAffinityConfig,
  ipFamilies []IPFamily, ipFamilyPolicy IPFamilyPolicy, allocateLoadBalancerNodePorts bool,
  loadBalancerClass string, internalTrafficPolicy ServiceInternalTrafficPolicy,
  trafficDistribution string
ServicePort
  name string, protocol Protocol, appProtocol string, port int32, targetPort intstr.IntOrString,
  nodePort int32
ServiceType
  = string
ServiceAffinity
  = string
ServiceExternalTrafficPolicy
  = string
SessionAffinityConfig
  clientIP ClientIPConfig
ClientIPConfig
  timeoutSeconds int32
IPFamily
  = string
IPFamilyPolicy
  = string
ServiceInternalTrafficPolicy
  = string
ServiceStatus
  loadBalancer LoadBalancerStatus, conditions []Condition by type
LoadBalancerStatus
  ingress []LoadBalancerIngress
LoadBalancerIngress
  ip string, hostname string, ipMode LoadBalancerIPMode, ports []PortStatus
LoadBalancerIPMode
  = string
PortStatus
  port int32, protocol Protocol, error string
Condition
  type string, status ConditionStatus, observedGeneration int64, lastTransitionTime Time,
  reason string, message string
ControllerRevision
  kind string, apiVersion string, metadata ObjectMeta, data runtime.RawExtension, revision int64
DaemonSet
  kind string, apiVersion string, metadata ObjectMeta, spec DaemonSetSpec, status DaemonSetStatus
DaemonSetSpec
  selector LabelSelector, template PodTemplateSpec, updateStrategy DaemonSetUpdateStrategy,
  minReadySeconds int32, revisionHistoryLimit int32
PodTemplateSpec
  metadata ObjectMeta, spec PodSpec
DaemonSetUpdateStrategy
  type DaemonSetUpdateStrategyType, rollingUpdate RollingUpdateDaemonSet
DaemonSetUpdateStrategyType
  = string
RollingUpdateDaemonSet
  maxUnavailable intstr.IntOrString, maxSurge intstr.IntOrString
DaemonSetStatus
  currentNumberScheduled int32, numberMisscheduled int32, desiredNumberScheduled int32,
  numberReady int32, observedGeneration int64, updatedNumberScheduled int32, numberAvailable int32,
  numberUnavailable int32, collisionCount int32, conditions []DaemonSetCondition by type
DaemonSetCondition
  type DaemonSetConditionType, status ConditionStatus, lastTransitionTime Time, reason string,
  message string
DaemonSetConditionType
  = string
Deployment
  kind string, apiVersion string, metadata ObjectMeta, spec DeploymentSpec,
  status DeploymentStatus
DeploymentSpec
  replicas int32, selector LabelSelector, template PodTemplateSpec,
  strategy DeploymentStrategy retain, minReadySeconds int32, revisionHistoryLimit int32,
  paused bool, progressDeadlineSeconds int32
DeploymentStrategy
  type DeploymentStrategyType, rollingUpdate RollingUpdateDeployment
DeploymentStrategyType
  = string
RollingUpdateDeployment
  maxUnavailable intstr.IntOrString, maxSurge intstr.IntOrString
DeploymentStatus
  observedGeneration int64, replicas int32, updatedReplicas int32, readyReplicas int32,
  availableReplicas int32, unavailableReplicas int32, terminatingReplicas int32,
  conditions []DeploymentCondition by type, collisionCount int32
DeploymentCondition
  type DeploymentConditionType, status ConditionStatus, lastUpdateTime Time,
  lastTransitionTime Time, reason string, message string
DeploymentConditionType
  = string
ReplicaSet
  kind string, apiVersion string, metadata ObjectMeta, spec ReplicaSetSpec,
  status ReplicaSetStatus
ReplicaSetSpec
  replicas int32, minReadySeconds int32, selector LabelSelector, template PodTemplateSpec
ReplicaSetStatus
  replicas int32, fullyLabeledReplicas int32, readyReplicas int32, availableReplicas int32,
  terminatingReplicas int32, observedGeneration int64, conditions []ReplicaSetCondition by type
ReplicaSetCondition
  type ReplicaSetConditionType, status ConditionStatus, lastTransitionTime Time, reason string,
  message string
ReplicaSetConditionType
  = string
SelfSubjectReview
  kind string, apiVersion string, metadata ObjectMeta, status SelfSubjectReviewStatus
SelfSubjectReviewStatus
  userInfo UserInfo
UserInfo
  username string, uid string, groups []string, extra map[string]ExtraValue
ExtraValue
  = []string
TokenReview
  kind string, apiVersion string, metadata ObjectMeta, spec TokenReviewSpec,
  status TokenReviewStatus
TokenReviewSpec
  token string, audiences []string
TokenReviewStatus
  authenticated bool, user UserInfo, audiences []string, error string
LocalSubjectAccessReview
  kind string, apiVersion string, metadata ObjectMeta, spec SubjectAccessReviewSpec,
  status SubjectAccessReviewStatus
SubjectAccessReviewSpec
  resourceAttributes ResourceAttributes, nonResourceAttributes NonResourceAttributes, user string,
  groups []string, extra map[string]ExtraValue, uid string
ResourceAttributes
  namespace string, verb string, group string, version string, resource string, subresource string,
  name string, fieldSelector FieldSelectorAttributes, labelSelector LabelSelectorAttributes
FieldSelectorAttributes
  rawSelector string, requirements []FieldSelectorRequirement
FieldSelectorRequirement
  key string, operator FieldSelectorOperator, values []string
FieldSelectorOperator
  = string
LabelSelectorAttributes
  rawSelector string, requirements []LabelSelectorRequirement
NonResourceAttributes
  path string, verb string
SubjectAccessReviewStatus
  allowed bool, denied bool, reason string, evaluationError string
SelfSubjectAccessReview
  kind string, apiVersion string, metadata ObjectMeta, spec SelfSubjectAccessReviewSpec,
  status SubjectAccessReviewStatus
SelfSubjectAccessReviewSpec
  resourceAttributes ResourceAttributes, nonResourceAttributes NonResourceAttributes
SelfSubjectRulesReview
  kind string, apiVersion string, metadata ObjectMeta, spec SelfSubjectRulesReviewSpec,
  status SubjectRulesReviewStatus
SelfSubjectRulesReviewSpec
  namespace string
SubjectRulesReviewStatus
  resourceRules []ResourceRule, nonResourceRules []NonResourceRule, incomplete bool,
  evaluationError string
ResourceRule
  verbs []string, apiGroups []string, resources []string, resourceNames []string
NonResourceRule
  verbs []string, nonResourceURLs []string
SubjectAccessReview
  kind string, apiVersion string, metadata ObjectMeta, spec SubjectAccessReviewSpec,
  status SubjectAccessReviewStatus
HorizontalPodAutoscaler
  kind string, apiVersion string, metadata ObjectMeta, spec HorizontalPodAutoscalerSpec,
  status HorizontalPodAutoscalerStatus
HorizontalPodAutoscalerSpec
  scaleTargetRef CrossVersionObjectReference, minReplicas int32, maxReplicas int32,
  metrics []MetricSpec, behavior HorizontalPodAutoscalerBehavior
CrossVersionObjectReference
  kind string, name string, apiVersion string
MetricSpec
  type MetricSourceType, object ObjectMetricSource, pods PodsMetricSource,
  resource ResourceMetricSource, containerResource ContainerResourceMetricSource,
  external ExternalMetricSource
MetricSourceType
  = string
ObjectMetricSource
  describedObject CrossVersionObjectReference, target MetricTarget, metric MetricIdentifier
MetricTarget
  type MetricTargetType, value resource.Quantity, averageValue resource.Quantity,
  averageUtilization int32
MetricTargetType
  = string
MetricIdentifier
  name string, selector LabelSelector
PodsMetricSource
  metric MetricIdentifier, target MetricTarget
ResourceMetricSource
  name ResourceName, target MetricTarget
ContainerResourceMetricSource
  name ResourceName, target MetricTarget, container string
ExternalMetricSource
  metric MetricIdentifier, target MetricTarget
HorizontalPodAutoscalerBehavior
  scaleUp HPAScalingRules, scaleDown HPAScalingRules
HPAScalingRules
  stabilizationWindowSeconds int32, selectPolicy ScalingPolicySelect, policies []HPAScalingPolicy,
  tolerance resource.Quantity
ScalingPolicySelect
  = string
HPAScalingPolicy
  type HPAScalingPolicyType, value int32, periodSeconds int32
HPAScalingPolicyType
  = string
HorizontalPodAutoscalerStatus
  observedGeneration int64, lastScaleTime *Time, currentReplicas int32, desiredReplicas int32,
  currentMetrics []MetricStatus, conditions []HorizontalPodAutoscalerCondition by type
MetricStatus
  type MetricSourceType, object ObjectMetricStatus, pods PodsMetricStatus,
  resource ResourceMetricStatus, containerResource ContainerResourceMetricStatus,
  external ExternalMetricStatus
ObjectMetricStatus
  metric MetricIdentifier, current MetricValueStatus, describedObject CrossVersionObjectReference
MetricValueStatus
  value resource.Quantity, averageValue resource.Quantity, averageUtilization int32
PodsMetricStatus
  metric MetricIdentifier, current MetricValueStatus
ResourceMetricStatus
  name ResourceName, current MetricValueStatus
ContainerResourceMetricStatus
  name ResourceName, current MetricValueStatus, container string
ExternalMetricStatus
  metric MetricIdentifier, current MetricValueStatus
HorizontalPodAutoscalerCondition
  type HorizontalPodAutoscalerConditionType, status ConditionStatus, lastTransitionTime Time,
  reason string, message string
HorizontalPodAutoscalerConditionType
  = string
CronJob
  kind string, apiVersion string, metadata ObjectMeta, spec CronJobSpec, status CronJobStatus
CronJobSpec
  schedule string, timeZone string, startingDeadlineSeconds int64,
  concurrencyPolicy ConcurrencyPolicy, suspend bool, jobTemplate JobTemplateSpec,
  successfulJobsHistoryLimit int32, failedJobsHistoryLimit int32
ConcurrencyPolicy
  = string
JobTemplateSpec
  metadata ObjectMeta, spec JobSpec
JobSpec
  parallelism int32, completions int32, activeDeadlineSeconds int64,
  podFailurePolicy PodFailurePolicy, successPolicy SuccessPolicy, backoffLimit int32,
  backoffLimitPerIndex int32, maxFailedIndexes int32, selector LabelSelector, manualSelector bool,
  template PodTemplateSpec, ttlSecondsAfterFinished int32, completionMode CompletionMode,
  suspend bool, podReplacementPolicy PodReplacementPolicy, managedBy string
PodFailurePolicy
  rules []PodFailurePolicyRule
PodFailurePolicyRule
  action PodFailurePolicyAction, onExitCodes PodFailurePolicyOnExitCodesRequirement,
  onPodConditions []PodFailurePolicyOnPodConditionsPattern
PodFailurePolicyAction
  = string
PodFailurePolicyOnExitCodesRequirement
  containerName string, operator PodFailurePolicyOnExitCodesOperator, values []int32 apply -
PodFailurePolicyOnExitCodesOperator
  = string
PodFailurePolicyOnPodConditionsPattern
  type PodConditionType, status ConditionStatus
SuccessPolicy
  rules []SuccessPolicyRule
SuccessPolicyRule
  succeededIndexes string, succeededCount int32
CompletionMode
  = string
PodReplacementPolicy
  = string
CronJobStatus
  active []ObjectReference, lastScheduleTime *Time, lastSuccessfulTime *Time
Job
  kind string, apiVersion string, metadata ObjectMeta, spec JobSpec, status JobStatus
JobStatus
  conditions []JobCondition merge type, startTime *Time, completionTime *Time, active int32,
  succeeded int32, failed int32, terminating int32, completedIndexes string, failedIndexes string,
  uncountedTerminatedPods UncountedTerminatedPods, ready int32
JobCondition
  type JobConditionType, status ConditionStatus, lastProbeTime Time, lastTransitionTime Time,
  reason string, message string
JobConditionType
  = string
UncountedTerminatedPods
  succeeded []types.UID apply -, failed []types.UID apply -
CertificateSigningRequest
  kind string, apiVersion string, metadata ObjectMeta, spec CertificateSigningRequestSpec,
  status CertificateSigningRequestStatus
CertificateSigningRequestSpec
  request []byte, signerName string, expirationSeconds int32, usages []KeyUsage, username string,
  uid string, groups []string, extra map[string]ExtraValue
KeyUsage
  = string
CertificateSigningRequestStatus
  conditions []CertificateSigningRequestCondition apply type, certificate []byte
CertificateSigningRequestCondition
  type RequestConditionType, status ConditionStatus, reason string, message string,
  lastUpdateTime Time, lastTransitionTime Time
RequestConditionType
  = string
PodDisruptionBudget
  kind string, apiVersion string, metadata ObjectMeta, spec PodDisruptionBudgetSpec,
  status PodDisruptionBudgetStatus
PodDisruptionBudgetSpec
  minAvailable intstr.IntOrString, selector LabelSelector, maxUnavailable intstr.IntOrString,
  unhealthyPodEvictionPolicy UnhealthyPodEvictionPolicyType
UnhealthyPodEvictionPolicyType
  = string
PodDisruptionBudgetStatus
  observedGeneration int64, disruptedPods map[string]Time, disruptionsAllowed int32,
  currentHealthy int32, desiredHealthy int32, expectedPods int32, conditions []Condition by type
ClusterRoleBinding
  kind string, apiVersion string, metadata ObjectMeta, subjects []Subject, roleRef RoleRef
Subject atomic
  kind string, apiGroup string, name string, namespace string
RoleRef atomic
  apiGroup string, kind string, name string
ClusterRole
  kind string, apiVersion string, metadata ObjectMeta, rules []PolicyRule,
  aggregationRule AggregationRule
PolicyRule
  verbs []string, apiGroups []string, resources []string, resourceNames []string,
  nonResourceURLs []string
AggregationRule
  clusterRoleSelectors []LabelSelector
RoleBinding
  kind string, apiVersion string, metadata ObjectMeta, subjects []Subject, roleRef RoleRef
Role
  kind string, apiVersion string, metadata ObjectMeta, rules []PolicyRule
PriorityClass
  kind string, apiVersion string, metadata ObjectMeta, value int32, globalDefault bool,
  description string, preemptionPolicy PreemptionPolicy
Lease
  kind string, apiVersion string, metadata ObjectMeta, spec LeaseSpec
LeaseSpec
  holderIdentity string, leaseDurationSeconds int32, acquireTime *MicroTime, renewTime *MicroTime,
  leaseTransitions int32, strategy CoordinatedLeaseStrategy, preferredHolder string
CoordinatedLeaseStrategy
  = string
EndpointSlice
  kind string, apiVersion string, metadata ObjectMeta, addressType AddressType,
  endpoints []Endpoint, ports []EndpointPort_discovery
AddressType
  = string
Endpoint
  addresses []string apply -, conditions EndpointConditions, hostname string,
  targetRef ObjectReference, deprecatedTopology map[string]string, nodeName string, zone string,
  hints EndpointHints
EndpointConditions
  ready bool, serving bool, terminating bool
EndpointHints
  forZones []ForZone, forNodes []ForNode
ForZone
  name string
ForNode
  name string
EndpointPort_discovery atomic
  name string, protocol Protocol, port int32, appProtocol string
Binding
  kind string, apiVersion string, metadata ObjectMeta, target ObjectReference
Eviction
  kind string, apiVersion string, metadata ObjectMeta, deleteOptions DeleteOptions
DeleteOptions
  kind string, apiVersion string, gracePeriodSeconds int64, preconditions Preconditions,
  orphanDependents bool, propagationPolicy DeletionPropagation, dryRun []string,
  ignoreStoreReadErrorWithClusterBreakingPotential bool
Preconditions
  uid types.UID, resourceVersion string
DeletionPropagation
  = string
TokenRequest
  kind string, apiVersion string, metadata ObjectMeta, spec TokenRequestSpec,
  status TokenRequestStatus
TokenRequestSpec
  audiences []string, expirationSeconds int64, boundObjectRef BoundObjectReference
BoundObjectReference
  kind string, apiVersion string, name string, uid types.UID
TokenRequestStatus
  token string, expirationTimestamp Time
Scale
  kind string, apiVersion string, metadata ObjectMeta, spec ScaleSpec, status ScaleStatus
ScaleSpec
  replicas int32
ScaleStatus
  replicas int32, selector string
`;
