/**
 * What a drill does with each field of the API types that decide placement. A field that is neither
 * `read` nor `harmless` makes its workload unjudged, so one from a new release can't be lost.
 */
interface Treatment {
  /** Simulated, or checked by a rule of its own. README.md has the details. */
  readonly read: string;
  /** These change neither where a pod runs nor when it's replaced. */
  readonly harmless?: string;
  readonly unjudged?: string;
}

const RULES = {
  read: `requiredDuringSchedulingIgnoredDuringExecution
    preferredDuringSchedulingIgnoredDuringExecution`,
};

export const fieldTable: Readonly<Record<string, Treatment>> = {
  DeploymentSpec: {
    read: 'replicas selector template strategy minReadySeconds',
    harmless: 'revisionHistoryLimit progressDeadlineSeconds',
    unjudged: 'paused',
  },
  StatefulSetSpec: {
    read: `replicas selector template volumeClaimTemplates serviceName podManagementPolicy
      updateStrategy minReadySeconds ordinals`,
    harmless: 'revisionHistoryLimit persistentVolumeClaimRetentionPolicy',
  },
  DaemonSetSpec: {
    read: 'selector template updateStrategy minReadySeconds',
    harmless: 'revisionHistoryLimit',
  },
  ReplicaSetSpec: { read: 'replicas minReadySeconds selector template' },
  PodSpec: {
    read: `volumes initContainers containers restartPolicy terminationGracePeriodSeconds
      nodeSelector nodeName hostNetwork affinity schedulerName tolerations priorityClassName
      readinessGates runtimeClassName topologySpreadConstraints os resources`,
    // Admission derives `priority` and `preemptionPolicy` from the PriorityClass.
    harmless: `ephemeralContainers dnsPolicy serviceAccountName serviceAccount hostPID hostIPC
      automountServiceAccountToken shareProcessNamespace securityContext imagePullSecrets hostname
      subdomain hostAliases dnsConfig enableServiceLinks setHostnameAsFQDN hostUsers
      hostnameOverride priority preemptionPolicy`,
    unjudged: 'activeDeadlineSeconds overhead schedulingGates resourceClaims schedulingGroup',
  },
  Container: {
    read: 'name ports resources restartPolicy readinessProbe startupProbe lifecycle',
    harmless: `image command args workingDir envFrom env resizePolicy restartPolicyRules
      volumeMounts volumeDevices livenessProbe terminationMessagePath terminationMessagePolicy
      imagePullPolicy securityContext stdin stdinOnce tty`,
  },
  ResourceRequirements: { read: 'requests limits', unjudged: 'claims' },
  Volume: {
    read: 'name persistentVolumeClaim ephemeral hostPath',
    harmless: `emptyDir gitRepo secret downwardAPI configMap projected image csi nfs glusterfs
      cephfs azureFile quobyte`,
    // Disks that only some nodes can reach, or only one at a time.
    unjudged: `gcePersistentDisk awsElasticBlockStore iscsi rbd flexVolume cinder flocker fc
      vsphereVolume azureDisk photonPersistentDisk portworxVolume scaleIO storageos`,
  },
  PersistentVolumeClaimSpec: {
    read: 'accessModes resources volumeName storageClassName',
    harmless: 'volumeMode volumeAttributesClassName',
    unjudged: 'selector dataSource dataSourceRef',
  },
  Affinity: { read: 'nodeAffinity podAffinity podAntiAffinity' },
  NodeAffinity: RULES,
  PodAffinity: RULES,
  PodAntiAffinity: RULES,
  NodeSelectorTerm: { read: 'matchExpressions matchFields' },
  PodAffinityTerm: {
    read: 'labelSelector namespaces topologyKey namespaceSelector matchLabelKeys mismatchLabelKeys',
  },
  TopologySpreadConstraint: {
    read: `maxSkew topologyKey whenUnsatisfiable labelSelector minDomains nodeAffinityPolicy
      nodeTaintsPolicy matchLabelKeys`,
  },
  Toleration: { read: 'key operator value effect tolerationSeconds' },
  PodDisruptionBudgetSpec: {
    read: 'minAvailable selector maxUnavailable unhealthyPodEvictionPolicy',
  },
};
