/**
 * Each API type's group and version, and the protobuf numbers of its fields. A star marks a pointer
 * field in Go, where a zero value is kept; in other fields, zero means unset. A name that starts
 * with a dot is an embedded message, whose fields are inlined into the enclosing one.
 *
 * `npm run tables` writes this file.
 *
 * Source: k8s.io/api and k8s.io/apimachinery, release 1.36
 */
export const protoTable = `
TypeMeta meta/v1
  kind 1, apiVersion 2
ConfigMap core/v1
  metadata 1, immutable 4*, data 2, binaryData 3
ObjectMeta meta/v1
  name 1, generateName 2, namespace 3, selfLink 4, uid 5, resourceVersion 6, generation 7,
  creationTimestamp 8, deletionTimestamp 9*, deletionGracePeriodSeconds 10*, labels 11,
  annotations 12, ownerReferences 13, finalizers 14, managedFields 17
OwnerReference meta/v1
  apiVersion 5, kind 1, name 3, uid 4, controller 6*, blockOwnerDeletion 7*
ManagedFieldsEntry meta/v1
  manager 1, operation 2, apiVersion 3, time 4*, fieldsType 6, fieldsV1 7*, subresource 8
Endpoints core/v1
  metadata 1, subsets 2
EndpointSubset core/v1
  addresses 1, notReadyAddresses 2, ports 3
EndpointAddress core/v1
  ip 1, hostname 3, nodeName 4*, targetRef 2*
ObjectReference core/v1
  kind 1, namespace 2, name 3, uid 4, apiVersion 5, resourceVersion 6, fieldPath 7
EndpointPort core/v1
  name 1, port 2, protocol 3, appProtocol 4*
Event core/v1
  metadata 1, involvedObject 2, reason 3, message 4, source 5, firstTimestamp 6, lastTimestamp 7,
  count 8, type 9, eventTime 10, series 11*, action 12, related 13*, reportingComponent 14,
  reportingInstance 15
EventSource core/v1
  component 1, host 2
EventSeries core/v1
  count 1, lastObservedTime 2
Namespace core/v1
  metadata 1, spec 2, status 3
NamespaceSpec core/v1
  finalizers 1
NamespaceStatus core/v1
  phase 1, conditions 2
NamespaceCondition core/v1
  type 1, status 2, lastTransitionTime 4, reason 5, message 6
Node core/v1
  metadata 1, spec 2, status 3
NodeSpec core/v1
  podCIDR 1, podCIDRs 7, providerID 3, unschedulable 4, taints 5, configSource 6*, externalID 2
Taint core/v1
  key 1, value 2, effect 3, timeAdded 4*
NodeConfigSource core/v1
  configMap 2*
ConfigMapNodeConfigSource core/v1
  namespace 1, name 2, uid 3, resourceVersion 4, kubeletConfigKey 5
NodeStatus core/v1
  capacity 1, allocatable 2, phase 3, conditions 4, addresses 5, daemonEndpoints 6, nodeInfo 7,
  images 8, volumesInUse 9, volumesAttached 10, config 11*, runtimeHandlers 12, features 13*,
  declaredFeatures 14
NodeCondition core/v1
  type 1, status 2, lastHeartbeatTime 3, lastTransitionTime 4, reason 5, message 6
NodeAddress core/v1
  type 1, address 2
NodeDaemonEndpoints core/v1
  kubeletEndpoint 1
DaemonEndpoint core/v1
  Port 1
NodeSystemInfo core/v1
  machineID 1, systemUUID 2, bootID 3, kernelVersion 4, osImage 5, containerRuntimeVersion 6,
  kubeletVersion 7, kubeProxyVersion 8, operatingSystem 9, architecture 10, swap 11*
NodeSwapStatus core/v1
  capacity 1*
ContainerImage core/v1
  names 1, sizeBytes 2
AttachedVolume core/v1
  name 1, devicePath 2
NodeConfigStatus core/v1
  assigned 1*, active 2*, lastKnownGood 3*, error 4
NodeRuntimeHandler core/v1
  name 1, features 2*
NodeRuntimeHandlerFeatures core/v1
  recursiveReadOnlyMounts 1*, userNamespaces 2*
NodeFeatures core/v1
  supplementalGroupsPolicy 1*
Pod core/v1
  metadata 1, spec 2, status 3
PodSpec core/v1
  volumes 1, initContainers 20, containers 2, ephemeralContainers 34, restartPolicy 3,
  terminationGracePeriodSeconds 4*, activeDeadlineSeconds 5*, dnsPolicy 6, nodeSelector 7,
  serviceAccountName 8, serviceAccount 9, automountServiceAccountToken 21*, nodeName 10,
  hostNetwork 11, hostPID 12, hostIPC 13, shareProcessNamespace 27*, securityContext 14*,
  imagePullSecrets 15, hostname 16, subdomain 17, affinity 18*, schedulerName 19, tolerations 22,
  hostAliases 23, priorityClassName 24, priority 25*, dnsConfig 26*, readinessGates 28,
  runtimeClassName 29*, enableServiceLinks 30*, preemptionPolicy 31*, overhead 32,
  topologySpreadConstraints 33, setHostnameAsFQDN 35*, os 36*, hostUsers 37*, schedulingGates 38,
  resourceClaims 39, resources 40*, hostnameOverride 41*, schedulingGroup 43*
Volume core/v1
  name 1, .VolumeSource 2
VolumeSource core/v1
  hostPath 1*, emptyDir 2*, gcePersistentDisk 3*, awsElasticBlockStore 4*, gitRepo 5*, secret 6*,
  nfs 7*, iscsi 8*, glusterfs 9*, persistentVolumeClaim 10*, rbd 11*, flexVolume 12*, cinder 13*,
  cephfs 14*, flocker 15*, downwardAPI 16*, fc 17*, azureFile 18*, configMap 19*,
  vsphereVolume 20*, quobyte 21*, azureDisk 22*, photonPersistentDisk 23*, projected 26*,
  portworxVolume 24*, scaleIO 25*, storageos 27*, csi 28*, ephemeral 29*, image 30*
HostPathVolumeSource core/v1
  path 1, type 2*
EmptyDirVolumeSource core/v1
  medium 1, sizeLimit 2*
GCEPersistentDiskVolumeSource core/v1
  pdName 1, fsType 2, partition 3, readOnly 4
AWSElasticBlockStoreVolumeSource core/v1
  volumeID 1, fsType 2, partition 3, readOnly 4
GitRepoVolumeSource core/v1
  repository 1, revision 2, directory 3
SecretVolumeSource core/v1
  secretName 1, items 2, defaultMode 3*, optional 4*
KeyToPath core/v1
  key 1, path 2, mode 3*
NFSVolumeSource core/v1
  server 1, path 2, readOnly 3
ISCSIVolumeSource core/v1
  targetPortal 1, iqn 2, lun 3, iscsiInterface 4, fsType 5, readOnly 6, portals 7,
  chapAuthDiscovery 8, chapAuthSession 11, secretRef 10*, initiatorName 12*
LocalObjectReference core/v1
  name 1
GlusterfsVolumeSource core/v1
  endpoints 1, path 2, readOnly 3
PersistentVolumeClaimVolumeSource core/v1
  claimName 1, readOnly 2
RBDVolumeSource core/v1
  monitors 1, image 2, fsType 3, pool 4, user 5, keyring 6, secretRef 7*, readOnly 8
FlexVolumeSource core/v1
  driver 1, fsType 2, secretRef 3*, readOnly 4, options 5
CinderVolumeSource core/v1
  volumeID 1, fsType 2, readOnly 3, secretRef 4*
CephFSVolumeSource core/v1
  monitors 1, path 2, user 3, secretFile 4, secretRef 5*, readOnly 6
FlockerVolumeSource core/v1
  datasetName 1, datasetUUID 2
DownwardAPIVolumeSource core/v1
  items 1, defaultMode 2*
DownwardAPIVolumeFile core/v1
  path 1, fieldRef 2*, resourceFieldRef 3*, mode 4*
ObjectFieldSelector core/v1
  apiVersion 1, fieldPath 2
ResourceFieldSelector core/v1
  containerName 1, resource 2, divisor 3
FCVolumeSource core/v1
  targetWWNs 1, lun 2*, fsType 3, readOnly 4, wwids 5
AzureFileVolumeSource core/v1
  secretName 1, shareName 2, readOnly 3
ConfigMapVolumeSource core/v1
  .LocalObjectReference 1, items 2, defaultMode 3*, optional 4*
VsphereVirtualDiskVolumeSource core/v1
  volumePath 1, fsType 2, storagePolicyName 3, storagePolicyID 4
QuobyteVolumeSource core/v1
  registry 1, volume 2, readOnly 3, user 4, group 5, tenant 6
AzureDiskVolumeSource core/v1
  diskName 1, diskURI 2, cachingMode 3*, fsType 4*, readOnly 5*, kind 6*
PhotonPersistentDiskVolumeSource core/v1
  pdID 1, fsType 2
ProjectedVolumeSource core/v1
  sources 1, defaultMode 2*
VolumeProjection core/v1
  secret 1*, downwardAPI 2*, configMap 3*, serviceAccountToken 4*, clusterTrustBundle 5*,
  podCertificate 6*
SecretProjection core/v1
  .LocalObjectReference 1, items 2, optional 4*
DownwardAPIProjection core/v1
  items 1
ConfigMapProjection core/v1
  .LocalObjectReference 1, items 2, optional 4*
ServiceAccountTokenProjection core/v1
  audience 1, expirationSeconds 2*, path 3
ClusterTrustBundleProjection core/v1
  name 1*, signerName 2*, labelSelector 3*, optional 5*, path 4
LabelSelector meta/v1
  matchLabels 1, matchExpressions 2
LabelSelectorRequirement meta/v1
  key 1, operator 2, values 3
PodCertificateProjection core/v1
  signerName 1, keyType 2, maxExpirationSeconds 3*, credentialBundlePath 4, keyPath 5,
  certificateChainPath 6, userAnnotations 7
PortworxVolumeSource core/v1
  volumeID 1, fsType 2, readOnly 3
ScaleIOVolumeSource core/v1
  gateway 1, system 2, secretRef 3*, sslEnabled 4, protectionDomain 5, storagePool 6,
  storageMode 7, volumeName 8, fsType 9, readOnly 10
StorageOSVolumeSource core/v1
  volumeName 1, volumeNamespace 2, fsType 3, readOnly 4, secretRef 5*
CSIVolumeSource core/v1
  driver 1, readOnly 2*, fsType 3*, volumeAttributes 4, nodePublishSecretRef 5*
EphemeralVolumeSource core/v1
  volumeClaimTemplate 1*
PersistentVolumeClaimTemplate core/v1
  metadata 1, spec 2
PersistentVolumeClaimSpec core/v1
  accessModes 1, selector 4*, resources 2, volumeName 3, storageClassName 5*, volumeMode 6*,
  dataSource 7*, dataSourceRef 8*, volumeAttributesClassName 9*
VolumeResourceRequirements core/v1
  limits 1, requests 2
TypedLocalObjectReference core/v1
  apiGroup 1*, kind 2, name 3
TypedObjectReference core/v1
  apiGroup 1*, kind 2, name 3, namespace 4*
ImageVolumeSource core/v1
  reference 1, pullPolicy 2
Container core/v1
  name 1, image 2, command 3, args 4, workingDir 5, ports 6, envFrom 19, env 7, resources 8,
  resizePolicy 23, restartPolicy 24*, restartPolicyRules 25, volumeMounts 9, volumeDevices 21,
  livenessProbe 10*, readinessProbe 11*, startupProbe 22*, lifecycle 12*,
  terminationMessagePath 13, terminationMessagePolicy 20, imagePullPolicy 14, securityContext 15*,
  stdin 16, stdinOnce 17, tty 18
ContainerPort core/v1
  name 1, hostPort 2, containerPort 3, protocol 4, hostIP 5
EnvFromSource core/v1
  prefix 1, configMapRef 2*, secretRef 3*
ConfigMapEnvSource core/v1
  .LocalObjectReference 1, optional 2*
SecretEnvSource core/v1
  .LocalObjectReference 1, optional 2*
EnvVar core/v1
  name 1, value 2, valueFrom 3*
EnvVarSource core/v1
  fieldRef 1*, resourceFieldRef 2*, configMapKeyRef 3*, secretKeyRef 4*, fileKeyRef 5*
ConfigMapKeySelector core/v1
  .LocalObjectReference 1, key 2, optional 3*
SecretKeySelector core/v1
  .LocalObjectReference 1, key 2, optional 3*
FileKeySelector core/v1
  volumeName 1, path 2, key 3, optional 4*
ResourceRequirements core/v1
  limits 1, requests 2, claims 3
ResourceClaim_core core/v1
  name 1, request 2
ContainerResizePolicy core/v1
  resourceName 1, restartPolicy 2
ContainerRestartRule core/v1
  action 1, exitCodes 2*
ContainerRestartRuleOnExitCodes core/v1
  operator 1, values 2
VolumeMount core/v1
  name 1, readOnly 2, recursiveReadOnly 7*, mountPath 3, subPath 4, mountPropagation 5*,
  subPathExpr 6
VolumeDevice core/v1
  name 1, devicePath 2
Probe core/v1
  .ProbeHandler 1, initialDelaySeconds 2, timeoutSeconds 3, periodSeconds 4, successThreshold 5,
  failureThreshold 6, terminationGracePeriodSeconds 7*
ProbeHandler core/v1
  exec 1*, httpGet 2*, tcpSocket 3*, grpc 4*
ExecAction core/v1
  command 1
HTTPGetAction core/v1
  path 1, port 2, host 3, scheme 4, httpHeaders 5
HTTPHeader core/v1
  name 1, value 2
TCPSocketAction core/v1
  port 1, host 2
GRPCAction core/v1
  port 1, service 2*
Lifecycle core/v1
  postStart 1*, preStop 2*, stopSignal 3*
LifecycleHandler core/v1
  exec 1*, httpGet 2*, tcpSocket 3*, sleep 4*
SleepAction core/v1
  seconds 1
SecurityContext core/v1
  capabilities 1*, privileged 2*, seLinuxOptions 3*, windowsOptions 10*, runAsUser 4*,
  runAsGroup 8*, runAsNonRoot 5*, readOnlyRootFilesystem 6*, allowPrivilegeEscalation 7*,
  procMount 9*, seccompProfile 11*, appArmorProfile 12*
Capabilities core/v1
  add 1, drop 2
SELinuxOptions core/v1
  user 1, role 2, type 3, level 4
WindowsSecurityContextOptions core/v1
  gmsaCredentialSpecName 1*, gmsaCredentialSpec 2*, runAsUserName 3*, hostProcess 4*
SeccompProfile core/v1
  type 1, localhostProfile 2*
AppArmorProfile core/v1
  type 1, localhostProfile 2*
EphemeralContainer core/v1
  .EphemeralContainerCommon 1, targetContainerName 2
EphemeralContainerCommon core/v1
  name 1, image 2, command 3, args 4, workingDir 5, ports 6, envFrom 19, env 7, resources 8,
  resizePolicy 23, restartPolicy 24*, restartPolicyRules 25, volumeMounts 9, volumeDevices 21,
  livenessProbe 10*, readinessProbe 11*, startupProbe 22*, lifecycle 12*,
  terminationMessagePath 13, terminationMessagePolicy 20, imagePullPolicy 14, securityContext 15*,
  stdin 16, stdinOnce 17, tty 18
PodSecurityContext core/v1
  seLinuxOptions 1*, windowsOptions 8*, runAsUser 2*, runAsGroup 6*, runAsNonRoot 3*,
  supplementalGroups 4, supplementalGroupsPolicy 12*, fsGroup 5*, sysctls 7,
  fsGroupChangePolicy 9*, seccompProfile 10*, appArmorProfile 11*, seLinuxChangePolicy 13*
Sysctl core/v1
  name 1, value 2
Affinity core/v1
  nodeAffinity 1*, podAffinity 2*, podAntiAffinity 3*
NodeAffinity core/v1
  requiredDuringSchedulingIgnoredDuringExecution 1*,
  preferredDuringSchedulingIgnoredDuringExecution 2
NodeSelector core/v1
  nodeSelectorTerms 1
NodeSelectorTerm core/v1
  matchExpressions 1, matchFields 2
NodeSelectorRequirement core/v1
  key 1, operator 2, values 3
PreferredSchedulingTerm core/v1
  weight 1, preference 2
PodAffinity core/v1
  requiredDuringSchedulingIgnoredDuringExecution 1,
  preferredDuringSchedulingIgnoredDuringExecution 2
PodAffinityTerm core/v1
  labelSelector 1*, namespaces 2, topologyKey 3, namespaceSelector 4*, matchLabelKeys 5,
  mismatchLabelKeys 6
WeightedPodAffinityTerm core/v1
  weight 1, podAffinityTerm 2
PodAntiAffinity core/v1
  requiredDuringSchedulingIgnoredDuringExecution 1,
  preferredDuringSchedulingIgnoredDuringExecution 2
Toleration core/v1
  key 1, operator 2, value 3, effect 4, tolerationSeconds 5*
HostAlias core/v1
  ip 1, hostnames 2
PodDNSConfig core/v1
  nameservers 1, searches 2, options 3
PodDNSConfigOption core/v1
  name 1, value 2*
PodReadinessGate core/v1
  conditionType 1
TopologySpreadConstraint core/v1
  maxSkew 1, topologyKey 2, whenUnsatisfiable 3, labelSelector 4*, minDomains 5*,
  nodeAffinityPolicy 6*, nodeTaintsPolicy 7*, matchLabelKeys 8
PodOS core/v1
  name 1
PodSchedulingGate core/v1
  name 1
PodResourceClaim core/v1
  name 1, resourceClaimName 3*, resourceClaimTemplateName 4*
PodSchedulingGroup core/v1
  podGroupName 1*
PodStatus core/v1
  observedGeneration 17, phase 1, conditions 2, message 3, reason 4, nominatedNodeName 11,
  hostIP 5, hostIPs 16, podIP 6, podIPs 12, startTime 7*, initContainerStatuses 10,
  containerStatuses 8, qosClass 9, ephemeralContainerStatuses 13, resize 14,
  resourceClaimStatuses 15, extendedResourceClaimStatus 18*, allocatedResources 19, resources 20*,
  nodeAllocatableResourceClaimStatuses 21
PodCondition core/v1
  type 1, observedGeneration 7, status 2, lastProbeTime 3, lastTransitionTime 4, reason 5,
  message 6
HostIP core/v1
  ip 1
PodIP core/v1
  ip 1
ContainerStatus core/v1
  name 1, state 2, lastState 3, ready 4, restartCount 5, image 6, imageID 7, containerID 8,
  started 9*, allocatedResources 10, resources 11*, volumeMounts 12, user 13*,
  allocatedResourcesStatus 14, stopSignal 15*
ContainerState core/v1
  waiting 1*, running 2*, terminated 3*
ContainerStateWaiting core/v1
  reason 1, message 2
ContainerStateRunning core/v1
  startedAt 1
ContainerStateTerminated core/v1
  exitCode 1, signal 2, reason 3, message 4, startedAt 5, finishedAt 6, containerID 7
VolumeMountStatus core/v1
  name 1, mountPath 2, readOnly 3, recursiveReadOnly 4*, volumeStatus 5*
VolumeStatus core/v1
  image 1*
ImageVolumeStatus core/v1
  imageRef 1
ContainerUser core/v1
  linux 1*
LinuxContainerUser core/v1
  uid 1, gid 2, supplementalGroups 3
ResourceStatus core/v1
  name 1, resources 2
ResourceHealth core/v1
  resourceID 1, health 2, message 6*
PodResourceClaimStatus core/v1
  name 1, resourceClaimName 2*
PodExtendedResourceClaimStatus core/v1
  requestMappings 1, resourceClaimName 2
ContainerExtendedResourceRequest core/v1
  containerName 1, resourceName 2, requestName 3
NodeAllocatableResourceClaimStatus core/v1
  resourceClaimName 1, containers 2, resources 3
Secret core/v1
  metadata 1, immutable 5*, data 2, stringData 4, type 3
ServiceAccount core/v1
  metadata 1, secrets 2, imagePullSecrets 3, automountServiceAccountToken 4*
Service core/v1
  metadata 1, spec 2, status 3
ServiceSpec core/v1
  ports 1, selector 2, clusterIP 3, clusterIPs 18, type 4, externalIPs 5, sessionAffinity 7,
  loadBalancerIP 8, loadBalancerSourceRanges 9, externalName 10, externalTrafficPolicy 11,
  healthCheckNodePort 12, publishNotReadyAddresses 13, sessionAffinityConfig 14*, ipFamilies 19,
  ipFamilyPolicy 17*, allocateLoadBalancerNodePorts 20*, loadBalancerClass 21*,
  internalTrafficPolicy 22*, trafficDistribution 23*
ServicePort core/v1
  name 1, protocol 2, appProtocol 6*, port 3, targetPort 4, nodePort 5
SessionAffinityConfig core/v1
  clientIP 1*
ClientIPConfig core/v1
  timeoutSeconds 1*
ServiceStatus core/v1
  loadBalancer 1, conditions 2
LoadBalancerStatus core/v1
  ingress 1
LoadBalancerIngress core/v1
  ip 1, hostname 2, ipMode 3*, ports 4
PortStatus core/v1
  port 1, protocol 2, error 3*
Condition meta/v1
  type 1, status 2, observedGeneration 3, lastTransitionTime 4, reason 5, message 6
ControllerRevision apps/v1
  metadata 1, data 2, revision 3
DaemonSet apps/v1
  metadata 1, spec 2, status 3
DaemonSetSpec apps/v1
  selector 1*, template 2, updateStrategy 3, minReadySeconds 4, revisionHistoryLimit 6*
PodTemplateSpec core/v1
  metadata 1, spec 2
DaemonSetUpdateStrategy apps/v1
  type 1, rollingUpdate 2*
RollingUpdateDaemonSet apps/v1
  maxUnavailable 1*, maxSurge 2*
DaemonSetStatus apps/v1
  currentNumberScheduled 1, numberMisscheduled 2, desiredNumberScheduled 3, numberReady 4,
  observedGeneration 5, updatedNumberScheduled 6, numberAvailable 7, numberUnavailable 8,
  collisionCount 9*, conditions 10
DaemonSetCondition apps/v1
  type 1, status 2, lastTransitionTime 3, reason 4, message 5
Deployment apps/v1
  metadata 1, spec 2, status 3
DeploymentSpec apps/v1
  replicas 1*, selector 2*, template 3, strategy 4, minReadySeconds 5, revisionHistoryLimit 6*,
  paused 7, progressDeadlineSeconds 9*
DeploymentStrategy apps/v1
  type 1, rollingUpdate 2*
RollingUpdateDeployment apps/v1
  maxUnavailable 1*, maxSurge 2*
DeploymentStatus apps/v1
  observedGeneration 1, replicas 2, updatedReplicas 3, readyReplicas 7, availableReplicas 4,
  unavailableReplicas 5, terminatingReplicas 9*, conditions 6, collisionCount 8*
DeploymentCondition apps/v1
  type 1, status 2, lastUpdateTime 6, lastTransitionTime 7, reason 4, message 5
ReplicaSet apps/v1
  metadata 1, spec 2, status 3
ReplicaSetSpec apps/v1
  replicas 1*, minReadySeconds 4, selector 2*, template 3
ReplicaSetStatus apps/v1
  replicas 1, fullyLabeledReplicas 2, readyReplicas 4, availableReplicas 5, terminatingReplicas 7*,
  observedGeneration 3, conditions 6
ReplicaSetCondition apps/v1
  type 1, status 2, lastTransitionTime 3, reason 4, message 5
SelfSubjectReview authentication/v1
  metadata 1, status 2
SelfSubjectReviewStatus authentication/v1
  userInfo 1
UserInfo authentication/v1
  username 1, uid 2, groups 3, extra 4
TokenReview authentication/v1
  metadata 1, spec 2, status 3
TokenReviewSpec authentication/v1
  token 1, audiences 2
TokenReviewStatus authentication/v1
  authenticated 1, user 2, audiences 4, error 3
LocalSubjectAccessReview authorization/v1
  metadata 1, spec 2, status 3
SubjectAccessReviewSpec authorization/v1
  resourceAttributes 1*, nonResourceAttributes 2*, user 3, groups 4, extra 5, uid 6
ResourceAttributes authorization/v1
  namespace 1, verb 2, group 3, version 4, resource 5, subresource 6, name 7, fieldSelector 8*,
  labelSelector 9*
FieldSelectorAttributes authorization/v1
  rawSelector 1, requirements 2
FieldSelectorRequirement meta/v1
  key 1, operator 2, values 3
LabelSelectorAttributes authorization/v1
  rawSelector 1, requirements 2
NonResourceAttributes authorization/v1
  path 1, verb 2
SubjectAccessReviewStatus authorization/v1
  allowed 1, denied 4, reason 2, evaluationError 3
SelfSubjectAccessReview authorization/v1
  metadata 1, spec 2, status 3
SelfSubjectAccessReviewSpec authorization/v1
  resourceAttributes 1*, nonResourceAttributes 2*
SelfSubjectRulesReview authorization/v1
  metadata 1, spec 2, status 3
SelfSubjectRulesReviewSpec authorization/v1
  namespace 1
SubjectRulesReviewStatus authorization/v1
  resourceRules 1, nonResourceRules 2, incomplete 3, evaluationError 4
ResourceRule authorization/v1
  verbs 1, apiGroups 2, resources 3, resourceNames 4
NonResourceRule authorization/v1
  verbs 1, nonResourceURLs 2
SubjectAccessReview authorization/v1
  metadata 1, spec 2, status 3
HorizontalPodAutoscaler autoscaling/v2
  metadata 1, spec 2, status 3
HorizontalPodAutoscalerSpec autoscaling/v2
  scaleTargetRef 1, minReplicas 2*, maxReplicas 3, metrics 4, behavior 5*
CrossVersionObjectReference autoscaling/v2
  kind 1, name 2, apiVersion 3
MetricSpec autoscaling/v2
  type 1, object 2*, pods 3*, resource 4*, containerResource 7*, external 5*
ObjectMetricSource autoscaling/v2
  describedObject 1, target 2, metric 3
MetricTarget autoscaling/v2
  type 1, value 2*, averageValue 3*, averageUtilization 4*
MetricIdentifier autoscaling/v2
  name 1, selector 2*
PodsMetricSource autoscaling/v2
  metric 1, target 2
ResourceMetricSource autoscaling/v2
  name 1, target 2
ContainerResourceMetricSource autoscaling/v2
  name 1, target 2, container 3
ExternalMetricSource autoscaling/v2
  metric 1, target 2
HorizontalPodAutoscalerBehavior autoscaling/v2
  scaleUp 1*, scaleDown 2*
HPAScalingRules autoscaling/v2
  stabilizationWindowSeconds 3*, selectPolicy 1*, policies 2, tolerance 4*
HPAScalingPolicy autoscaling/v2
  type 1, value 2, periodSeconds 3
HorizontalPodAutoscalerStatus autoscaling/v2
  observedGeneration 1*, lastScaleTime 2*, currentReplicas 3, desiredReplicas 4, currentMetrics 5,
  conditions 6
MetricStatus autoscaling/v2
  type 1, object 2*, pods 3*, resource 4*, containerResource 7*, external 5*
ObjectMetricStatus autoscaling/v2
  metric 1, current 2, describedObject 3
MetricValueStatus autoscaling/v2
  value 1*, averageValue 2*, averageUtilization 3*
PodsMetricStatus autoscaling/v2
  metric 1, current 2
ResourceMetricStatus autoscaling/v2
  name 1, current 2
ContainerResourceMetricStatus autoscaling/v2
  name 1, current 2, container 3
ExternalMetricStatus autoscaling/v2
  metric 1, current 2
HorizontalPodAutoscalerCondition autoscaling/v2
  type 1, status 2, lastTransitionTime 3, reason 4, message 5
CronJob batch/v1
  metadata 1, spec 2, status 3
CronJobSpec batch/v1
  schedule 1, timeZone 8*, startingDeadlineSeconds 2*, concurrencyPolicy 3, suspend 4*,
  jobTemplate 5, successfulJobsHistoryLimit 6*, failedJobsHistoryLimit 7*
JobTemplateSpec batch/v1
  metadata 1, spec 2
JobSpec batch/v1
  parallelism 1*, completions 2*, activeDeadlineSeconds 3*, podFailurePolicy 11*,
  successPolicy 16*, backoffLimit 7*, backoffLimitPerIndex 12*, maxFailedIndexes 13*, selector 4*,
  manualSelector 5*, template 6, ttlSecondsAfterFinished 8*, completionMode 9*, suspend 10*,
  podReplacementPolicy 14*, managedBy 15*
PodFailurePolicy batch/v1
  rules 1
PodFailurePolicyRule batch/v1
  action 1, onExitCodes 2*, onPodConditions 3
PodFailurePolicyOnExitCodesRequirement batch/v1
  containerName 1*, operator 2, values 3
PodFailurePolicyOnPodConditionsPattern batch/v1
  type 1, status 2
SuccessPolicy batch/v1
  rules 1
SuccessPolicyRule batch/v1
  succeededIndexes 1*, succeededCount 2*
CronJobStatus batch/v1
  active 1, lastScheduleTime 4*, lastSuccessfulTime 5*
Job batch/v1
  metadata 1, spec 2, status 3
JobStatus batch/v1
  conditions 1, startTime 2*, completionTime 3*, active 4, succeeded 5, failed 6, terminating 11*,
  completedIndexes 7, failedIndexes 10*, uncountedTerminatedPods 8*, ready 9*
JobCondition batch/v1
  type 1, status 2, lastProbeTime 3, lastTransitionTime 4, reason 5, message 6
UncountedTerminatedPods batch/v1
  succeeded 1, failed 2
CertificateSigningRequest certificates/v1
  metadata 1, spec 2, status 3
CertificateSigningRequestSpec certificates/v1
  request 1, signerName 7, expirationSeconds 8*, usages 5, username 2, uid 3, groups 4, extra 6
CertificateSigningRequestStatus certificates/v1
  conditions 1, certificate 2
CertificateSigningRequestCondition certificates/v1
  type 1, status 6, reason 2, message 3, lastUpdateTime 4, lastTransitionTime 5
PodDisruptionBudget policy/v1
  metadata 1, spec 2, status 3
PodDisruptionBudgetSpec policy/v1
  minAvailable 1*, selector 2*, maxUnavailable 3*, unhealthyPodEvictionPolicy 4*
PodDisruptionBudgetStatus policy/v1
  observedGeneration 1, disruptedPods 2, disruptionsAllowed 3, currentHealthy 4, desiredHealthy 5,
  expectedPods 6, conditions 7
ClusterRoleBinding rbac/v1
  metadata 1, subjects 2, roleRef 3
Subject rbac/v1
  kind 1, apiGroup 2, name 3, namespace 4
RoleRef rbac/v1
  apiGroup 1, kind 2, name 3
ClusterRole rbac/v1
  metadata 1, rules 2, aggregationRule 3*
PolicyRule rbac/v1
  verbs 1, apiGroups 2, resources 3, resourceNames 4, nonResourceURLs 5
AggregationRule rbac/v1
  clusterRoleSelectors 1
RoleBinding rbac/v1
  metadata 1, subjects 2, roleRef 3
Role rbac/v1
  metadata 1, rules 2
PriorityClass scheduling/v1
  metadata 1, value 2, globalDefault 3, description 4, preemptionPolicy 5*
Lease coordination/v1
  metadata 1, spec 2
LeaseSpec coordination/v1
  holderIdentity 1*, leaseDurationSeconds 2*, acquireTime 3*, renewTime 4*, leaseTransitions 5*,
  strategy 6*, preferredHolder 7*
EndpointSlice discovery/v1
  metadata 1, addressType 4, endpoints 2, ports 3
Endpoint discovery/v1
  addresses 1, conditions 2, hostname 3*, targetRef 4*, deprecatedTopology 5, nodeName 6*, zone 7*,
  hints 8*
EndpointConditions discovery/v1
  ready 1*, serving 2*, terminating 3*
EndpointHints discovery/v1
  forZones 1, forNodes 2
ForZone discovery/v1
  name 1
ForNode discovery/v1
  name 1
EndpointPort_discovery discovery/v1
  name 1*, protocol 2*, port 3*, appProtocol 4*
Binding core/v1
  metadata 1, target 2
Eviction policy/v1
  metadata 1, deleteOptions 2*
DeleteOptions meta/v1
  gracePeriodSeconds 1*, preconditions 2*, orphanDependents 3*, propagationPolicy 4*, dryRun 5,
  ignoreStoreReadErrorWithClusterBreakingPotential 6*
Preconditions meta/v1
  uid 1*, resourceVersion 2*
TokenRequest authentication/v1
  metadata 1, spec 2, status 3
TokenRequestSpec authentication/v1
  audiences 1, expirationSeconds 4*, boundObjectRef 3*
BoundObjectReference authentication/v1
  kind 1, apiVersion 2, name 3, uid 4
TokenRequestStatus authentication/v1
  token 1, expirationTimestamp 2
Scale autoscaling/v1
  metadata 1, spec 2, status 3
ScaleSpec autoscaling/v1
  replicas 1
ScaleStatus autoscaling/v1
  replicas 1, selector 2
LimitRange core/v1
  metadata 1, spec 2
LimitRangeSpec core/v1
  limits 1
LimitRangeItem core/v1
  type 1, max 2, min 3, default 4, defaultRequest 5, maxLimitRequestRatio 6
PersistentVolumeClaim core/v1
  metadata 1, spec 2, status 3
PersistentVolumeClaimStatus core/v1
  phase 1, accessModes 2, capacity 3, conditions 4, allocatedResources 5,
  allocatedResourceStatuses 7, currentVolumeAttributesClassName 8*, modifyVolumeStatus 9*
PersistentVolumeClaimCondition core/v1
  type 1, status 2, lastProbeTime 3, lastTransitionTime 4, reason 5, message 6
ModifyVolumeStatus core/v1
  targetVolumeAttributesClassName 1, status 2
PersistentVolume core/v1
  metadata 1, spec 2, status 3
PersistentVolumeSpec core/v1
  capacity 1, .PersistentVolumeSource 2, accessModes 3, claimRef 4*,
  persistentVolumeReclaimPolicy 5, storageClassName 6, mountOptions 7, volumeMode 8*,
  nodeAffinity 9*, volumeAttributesClassName 10*
PersistentVolumeSource core/v1
  gcePersistentDisk 1*, awsElasticBlockStore 2*, hostPath 3*, glusterfs 4*, nfs 5*, rbd 6*,
  iscsi 7*, cinder 8*, cephfs 9*, fc 10*, flocker 11*, flexVolume 12*, azureFile 13*,
  vsphereVolume 14*, quobyte 15*, azureDisk 16*, photonPersistentDisk 17*, portworxVolume 18*,
  scaleIO 19*, local 20*, storageos 21*, csi 22*
GlusterfsPersistentVolumeSource core/v1
  endpoints 1, path 2, readOnly 3, endpointsNamespace 4*
RBDPersistentVolumeSource core/v1
  monitors 1, image 2, fsType 3, pool 4, user 5, keyring 6, secretRef 7*, readOnly 8
SecretReference core/v1
  name 1, namespace 2
ISCSIPersistentVolumeSource core/v1
  targetPortal 1, iqn 2, lun 3, iscsiInterface 4, fsType 5, readOnly 6, portals 7,
  chapAuthDiscovery 8, chapAuthSession 11, secretRef 10*, initiatorName 12*
CinderPersistentVolumeSource core/v1
  volumeID 1, fsType 2, readOnly 3, secretRef 4*
CephFSPersistentVolumeSource core/v1
  monitors 1, path 2, user 3, secretFile 4, secretRef 5*, readOnly 6
FlexPersistentVolumeSource core/v1
  driver 1, fsType 2, secretRef 3*, readOnly 4, options 5
AzureFilePersistentVolumeSource core/v1
  secretName 1, shareName 2, readOnly 3, secretNamespace 4*
ScaleIOPersistentVolumeSource core/v1
  gateway 1, system 2, secretRef 3*, sslEnabled 4, protectionDomain 5, storagePool 6,
  storageMode 7, volumeName 8, fsType 9, readOnly 10
LocalVolumeSource core/v1
  path 1, fsType 2*
StorageOSPersistentVolumeSource core/v1
  volumeName 1, volumeNamespace 2, fsType 3, readOnly 4, secretRef 5*
CSIPersistentVolumeSource core/v1
  driver 1, volumeHandle 2, readOnly 3, fsType 4, volumeAttributes 5,
  controllerPublishSecretRef 6*, nodeStageSecretRef 7*, nodePublishSecretRef 8*,
  controllerExpandSecretRef 9*, nodeExpandSecretRef 10*
VolumeNodeAffinity core/v1
  required 1*
PersistentVolumeStatus core/v1
  phase 1, message 2, reason 3, lastPhaseTransitionTime 4*
PodTemplate core/v1
  metadata 1, template 2
ReplicationController core/v1
  metadata 1, spec 2, status 3
ReplicationControllerSpec core/v1
  replicas 1*, minReadySeconds 4, selector 2, template 3*
ReplicationControllerStatus core/v1
  replicas 1, fullyLabeledReplicas 2, readyReplicas 4, availableReplicas 5, observedGeneration 3,
  conditions 6
ReplicationControllerCondition core/v1
  type 1, status 2, lastTransitionTime 3, reason 4, message 5
ResourceQuota core/v1
  metadata 1, spec 2, status 3
ResourceQuotaSpec core/v1
  hard 1, scopes 2, scopeSelector 3*
ScopeSelector core/v1
  matchExpressions 1
ScopedResourceSelectorRequirement core/v1
  scopeName 1, operator 2, values 3
ResourceQuotaStatus core/v1
  hard 1, used 2
StatefulSet apps/v1
  metadata 1, spec 2, status 3
StatefulSetSpec apps/v1
  replicas 1*, selector 2*, template 3, volumeClaimTemplates 4, serviceName 5,
  podManagementPolicy 6, updateStrategy 7, revisionHistoryLimit 8*, minReadySeconds 9,
  persistentVolumeClaimRetentionPolicy 10*, ordinals 11*
StatefulSetUpdateStrategy apps/v1
  type 1, rollingUpdate 2*
RollingUpdateStatefulSetStrategy apps/v1
  partition 1*, maxUnavailable 2*
StatefulSetPersistentVolumeClaimRetentionPolicy apps/v1
  whenDeleted 1, whenScaled 2
StatefulSetOrdinals apps/v1
  start 1
StatefulSetStatus apps/v1
  observedGeneration 1, replicas 2, readyReplicas 3, currentReplicas 4, updatedReplicas 5,
  currentRevision 6, updateRevision 7, collisionCount 9*, conditions 10, availableReplicas 11
StatefulSetCondition apps/v1
  type 1, status 2, lastTransitionTime 3, reason 4, message 5
IngressClass networking/v1
  metadata 1, spec 2
IngressClassSpec networking/v1
  controller 1, parameters 2*
IngressClassParametersReference networking/v1
  apiGroup 1*, kind 2, name 3, scope 4*, namespace 5*
Ingress networking/v1
  metadata 1, spec 2, status 3
IngressSpec networking/v1
  ingressClassName 4*, defaultBackend 1*, tls 2, rules 3
IngressBackend networking/v1
  service 4*, resource 3*
IngressServiceBackend networking/v1
  name 1, port 2
ServiceBackendPort networking/v1
  name 1, number 2
IngressTLS networking/v1
  hosts 1, secretName 2
IngressRule networking/v1
  host 1, .IngressRuleValue 2
IngressRuleValue networking/v1
  http 1*
HTTPIngressRuleValue networking/v1
  paths 1
HTTPIngressPath networking/v1
  path 1, pathType 3*, backend 2
IngressStatus networking/v1
  loadBalancer 1
IngressLoadBalancerStatus networking/v1
  ingress 1
IngressLoadBalancerIngress networking/v1
  ip 1, hostname 2, ports 4
IngressPortStatus networking/v1
  port 1, protocol 2, error 3*
NetworkPolicy networking/v1
  metadata 1, spec 2
NetworkPolicySpec networking/v1
  podSelector 1, ingress 2, egress 3, policyTypes 4
NetworkPolicyIngressRule networking/v1
  ports 1, from 2
NetworkPolicyPort networking/v1
  protocol 1*, port 2*, endPort 3*
NetworkPolicyPeer networking/v1
  podSelector 1*, namespaceSelector 2*, ipBlock 3*
IPBlock networking/v1
  cidr 1, except 2
NetworkPolicyEgressRule networking/v1
  ports 1, to 2
CSIDriver storage/v1
  metadata 1, spec 2
CSIDriverSpec storage/v1
  attachRequired 1*, podInfoOnMount 2*, volumeLifecycleModes 3, storageCapacity 4*,
  fsGroupPolicy 5*, tokenRequests 6, requiresRepublish 7*, seLinuxMount 8*,
  nodeAllocatableUpdatePeriodSeconds 9*, serviceAccountTokenInSecrets 10*,
  preventPodSchedulingIfMissing 11*
TokenRequest_storage storage/v1
  audience 1, expirationSeconds 2*
CSINode storage/v1
  metadata 1, spec 2
CSINodeSpec storage/v1
  drivers 1
CSINodeDriver storage/v1
  name 1, nodeID 2, topologyKeys 3, allocatable 4*
VolumeNodeResources storage/v1
  count 1*
CSIStorageCapacity storage/v1
  metadata 1, nodeTopology 2*, storageClassName 3, capacity 4*, maximumVolumeSize 5*
StorageClass storage/v1
  metadata 1, provisioner 2, parameters 3, reclaimPolicy 4*, mountOptions 5,
  allowVolumeExpansion 6*, volumeBindingMode 7*, allowedTopologies 8
TopologySelectorTerm core/v1
  matchLabelExpressions 1
TopologySelectorLabelRequirement core/v1
  key 1, values 2
VolumeAttachment storage/v1
  metadata 1, spec 2, status 3
VolumeAttachmentSpec storage/v1
  attacher 1, source 2, nodeName 3
VolumeAttachmentSource storage/v1
  persistentVolumeName 1*, inlineVolumeSpec 2*
VolumeAttachmentStatus storage/v1
  attached 1, attachmentMetadata 2, attachError 3*, detachError 4*
VolumeError storage/v1
  time 1, message 2, errorCode 3*
VolumeAttributesClass storage/v1
  metadata 1, driverName 2, parameters 3
MutatingAdmissionPolicy admissionregistration/v1
  metadata 1, spec 2
MutatingAdmissionPolicySpec admissionregistration/v1
  paramKind 1*, matchConstraints 2*, variables 3, mutations 4, failurePolicy 5*, matchConditions 6,
  reinvocationPolicy 7
ParamKind admissionregistration/v1
  apiVersion 1, kind 2
MatchResources admissionregistration/v1
  namespaceSelector 1*, objectSelector 2*, resourceRules 3, excludeResourceRules 4, matchPolicy 7*
NamedRuleWithOperations admissionregistration/v1
  resourceNames 1, .RuleWithOperations 2
RuleWithOperations admissionregistration/v1
  operations 1, .Rule 2
Rule admissionregistration/v1
  apiGroups 1, apiVersions 2, resources 3, scope 4*
Variable admissionregistration/v1
  name 1, expression 2
Mutation admissionregistration/v1
  patchType 2, applyConfiguration 3*, jsonPatch 4*
ApplyConfiguration admissionregistration/v1
  expression 1
JSONPatch admissionregistration/v1
  expression 1
MatchCondition admissionregistration/v1
  name 1, expression 2
MutatingAdmissionPolicyBinding admissionregistration/v1
  metadata 1, spec 2
MutatingAdmissionPolicyBindingSpec admissionregistration/v1
  policyName 1, paramRef 2*, matchResources 3*
ParamRef admissionregistration/v1
  name 1, namespace 2, selector 3*, parameterNotFoundAction 4*
MutatingWebhookConfiguration admissionregistration/v1
  metadata 1, webhooks 2
MutatingWebhook admissionregistration/v1
  name 1, clientConfig 2, rules 3, failurePolicy 4*, matchPolicy 9*, namespaceSelector 5*,
  objectSelector 11*, sideEffects 6*, timeoutSeconds 7*, admissionReviewVersions 8,
  reinvocationPolicy 10*, matchConditions 12
WebhookClientConfig admissionregistration/v1
  url 3*, service 1*, caBundle 2
ServiceReference admissionregistration/v1
  namespace 1, name 2, path 3*, port 4*
ValidatingAdmissionPolicy admissionregistration/v1
  metadata 1, spec 2, status 3
ValidatingAdmissionPolicySpec admissionregistration/v1
  paramKind 1*, matchConstraints 2*, validations 3, failurePolicy 4*, auditAnnotations 5,
  matchConditions 6, variables 7
Validation admissionregistration/v1
  expression 1, message 2, reason 3*, messageExpression 4
AuditAnnotation admissionregistration/v1
  key 1, valueExpression 2
ValidatingAdmissionPolicyStatus admissionregistration/v1
  observedGeneration 1, typeChecking 2*, conditions 3
TypeChecking admissionregistration/v1
  expressionWarnings 1
ExpressionWarning admissionregistration/v1
  fieldRef 2, warning 3
ValidatingAdmissionPolicyBinding admissionregistration/v1
  metadata 1, spec 2
ValidatingAdmissionPolicyBindingSpec admissionregistration/v1
  policyName 1, paramRef 2*, matchResources 3*, validationActions 4
ValidatingWebhookConfiguration admissionregistration/v1
  metadata 1, webhooks 2
ValidatingWebhook admissionregistration/v1
  name 1, clientConfig 2, rules 3, failurePolicy 4*, matchPolicy 9*, namespaceSelector 5*,
  objectSelector 10*, sideEffects 6*, timeoutSeconds 7*, admissionReviewVersions 8,
  matchConditions 11
RuntimeClass node/v1
  metadata 1, handler 2, overhead 3*, scheduling 4*
Overhead node/v1
  podFixed 1
Scheduling node/v1
  nodeSelector 1, tolerations 2
DeviceClass resource/v1
  metadata 1, spec 2
DeviceClassSpec resource/v1
  selectors 1, config 2, extendedResourceName 4*
DeviceSelector resource/v1
  cel 1*
CELDeviceSelector resource/v1
  expression 1
DeviceClassConfiguration resource/v1
  .DeviceConfiguration 1
DeviceConfiguration resource/v1
  opaque 1*
OpaqueDeviceConfiguration resource/v1
  driver 1, parameters 2
ResourceClaim resource/v1
  metadata 1, spec 2, status 3
ResourceClaimSpec resource/v1
  devices 1
DeviceClaim resource/v1
  requests 1, constraints 2, config 3
DeviceRequest resource/v1
  name 1, exactly 2*, firstAvailable 3
ExactDeviceRequest resource/v1
  deviceClassName 1, selectors 2, allocationMode 3, count 4, adminAccess 5*, tolerations 6,
  capacity 7*
DeviceToleration resource/v1
  key 1, operator 2, value 3, effect 4, tolerationSeconds 5*
CapacityRequirements resource/v1
  requests 1
DeviceSubRequest resource/v1
  name 1, deviceClassName 2, selectors 3, allocationMode 4, count 5, tolerations 6, capacity 7*
DeviceConstraint resource/v1
  requests 1, matchAttribute 2*, distinctAttribute 3*
DeviceClaimConfiguration resource/v1
  requests 1, .DeviceConfiguration 2
ResourceClaimStatus resource/v1
  allocation 1*, reservedFor 2, devices 4
AllocationResult resource/v1
  devices 1, nodeSelector 3*, allocationTimestamp 5*
DeviceAllocationResult resource/v1
  results 1, config 2
DeviceRequestAllocationResult resource/v1
  request 1, driver 2, pool 3, device 4, adminAccess 5*, tolerations 6, bindingConditions 7,
  bindingFailureConditions 8, shareID 9*, consumedCapacity 10
DeviceAllocationConfiguration resource/v1
  source 1, requests 2, .DeviceConfiguration 3
ResourceClaimConsumerReference resource/v1
  apiGroup 1, resource 3, name 4, uid 5
AllocatedDeviceStatus resource/v1
  driver 1, pool 2, device 3, shareID 7*, conditions 4, data 5*, networkData 6*
NetworkDeviceData resource/v1
  interfaceName 1, ips 2, hardwareAddress 3
ResourceClaimTemplate resource/v1
  metadata 1, spec 2
ResourceClaimTemplateSpec resource/v1
  metadata 1, spec 2
ResourceSlice resource/v1
  metadata 1, spec 2
ResourceSliceSpec resource/v1
  driver 1, pool 2, nodeName 3*, nodeSelector 4*, allNodes 5*, devices 6,
  perDeviceNodeSelection 7*, sharedCounters 8
ResourcePool resource/v1
  name 1, generation 2, resourceSliceCount 3
Device resource/v1
  name 1, attributes 2, capacity 3, consumesCounters 4, nodeName 5*, nodeSelector 6*, allNodes 7*,
  taints 8, bindsToNode 9*, bindingConditions 10, bindingFailureConditions 11,
  allowMultipleAllocations 12*, nodeAllocatableResourceMappings 13
DeviceAttribute resource/v1
  int 2*, bool 3*, string 4*, version 5*, ints 6, bools 7, strings 8, versions 9
DeviceCapacity resource/v1
  value 1, requestPolicy 2*
CapacityRequestPolicy resource/v1
  default 1*, validValues 3, validRange 4*
CapacityRequestPolicyRange resource/v1
  min 1*, max 2*, step 3*
DeviceCounterConsumption resource/v1
  counterSet 1, counters 2
Counter resource/v1
  value 1
DeviceTaint resource/v1
  key 1, value 2, effect 3, timeAdded 4*
NodeAllocatableResourceMapping resource/v1
  capacityKey 1*, allocationMultiplier 2*
CounterSet resource/v1
  name 1, counters 2
FlowSchema flowcontrol/v1
  metadata 1, spec 2, status 3
FlowSchemaSpec flowcontrol/v1
  priorityLevelConfiguration 1, matchingPrecedence 2, distinguisherMethod 3*, rules 4
PriorityLevelConfigurationReference flowcontrol/v1
  name 1
FlowDistinguisherMethod flowcontrol/v1
  type 1
PolicyRulesWithSubjects flowcontrol/v1
  subjects 1, resourceRules 2, nonResourceRules 3
Subject_flowcontrol flowcontrol/v1
  kind 1, user 2*, group 3*, serviceAccount 4*
UserSubject flowcontrol/v1
  name 1
GroupSubject flowcontrol/v1
  name 1
ServiceAccountSubject flowcontrol/v1
  namespace 1, name 2
ResourcePolicyRule flowcontrol/v1
  verbs 1, apiGroups 2, resources 3, clusterScope 4, namespaces 5
NonResourcePolicyRule flowcontrol/v1
  verbs 1, nonResourceURLs 6
FlowSchemaStatus flowcontrol/v1
  conditions 1
FlowSchemaCondition flowcontrol/v1
  type 1, status 2, lastTransitionTime 3, reason 4, message 5
PriorityLevelConfiguration flowcontrol/v1
  metadata 1, spec 2, status 3
PriorityLevelConfigurationSpec flowcontrol/v1
  type 1, limited 2*, exempt 3*
LimitedPriorityLevelConfiguration flowcontrol/v1
  nominalConcurrencyShares 1*, limitResponse 2, lendablePercent 3*, borrowingLimitPercent 4*
LimitResponse flowcontrol/v1
  type 1, queuing 2*
QueuingConfiguration flowcontrol/v1
  queues 1, handSize 2, queueLengthLimit 3
ExemptPriorityLevelConfiguration flowcontrol/v1
  nominalConcurrencyShares 1*, lendablePercent 2*
PriorityLevelConfigurationStatus flowcontrol/v1
  conditions 1
PriorityLevelConfigurationCondition flowcontrol/v1
  type 1, status 2, lastTransitionTime 3, reason 4, message 5
ComponentStatus core/v1
  metadata 1, conditions 2
ComponentCondition core/v1
  type 1, status 2, message 3, error 4
IPAddress networking/v1
  metadata 1, spec 2
IPAddressSpec networking/v1
  parentRef 1*
ParentReference networking/v1
  group 1, resource 2, namespace 3, name 4
ServiceCIDR networking/v1
  metadata 1, spec 2, status 3
ServiceCIDRSpec networking/v1
  cidrs 1
ServiceCIDRStatus networking/v1
  conditions 1
Event_events events/v1
  metadata 1, eventTime 2, series 3*, reportingController 4, reportingInstance 5, action 6,
  reason 7, regarding 8, related 9*, note 10, type 11, deprecatedSource 12,
  deprecatedFirstTimestamp 13, deprecatedLastTimestamp 14, deprecatedCount 15
EventSeries_events events/v1
  count 1, lastObservedTime 2
HorizontalPodAutoscaler_autoscaling autoscaling/v1
  metadata 1, spec 2, status 3
HorizontalPodAutoscalerSpec_autoscaling autoscaling/v1
  scaleTargetRef 1, minReplicas 2*, maxReplicas 3, targetCPUUtilizationPercentage 4*
CrossVersionObjectReference_autoscaling autoscaling/v1
  kind 1, name 2, apiVersion 3
HorizontalPodAutoscalerStatus_autoscaling autoscaling/v1
  observedGeneration 1*, lastScaleTime 2*, currentReplicas 3, desiredReplicas 4,
  currentCPUUtilizationPercentage 5*
`;
