// Which admission plugins the flags turn on. Source: pkg/kubeapiserver/options/plugins.go
import type { Kernel } from '../../kernel/index.ts';

const simulatedByDefault = [
  ...['NamespaceLifecycle', 'ServiceAccount', 'PodSecurity', 'Priority'],
  ...['DefaultTolerationSeconds', 'CertificateApproval', 'CertificateSigning'],
  ...['CertificateSubjectRestriction', 'TaintNodesByCondition'],
  ...['LimitRanger', 'ResourceQuota', 'MutatingAdmissionWebhook', 'ValidatingAdmissionWebhook'],
  ...['DefaultStorageClass', 'StorageObjectInUseProtection', 'PersistentVolumeClaimResize'],
];
const simulated = [...simulatedByDefault, 'AlwaysPullImages', 'NodeRestriction'];
const notSimulated = `AlwaysAdmit AlwaysDeny ClusterTrustBundleAttest DefaultIngressClass
  DenyServiceExternalIPs EventRateLimit ExtendedResourceToleration
  ImagePolicyWebhook JobValidation LimitPodHardAntiAffinityTopology
  MutatingAdmissionPolicy
  NamespaceAutoProvision NamespaceExists NodeDeclaredFeatureValidator
  OwnerReferencesPermissionEnforcement PodGroupProtection
  PodGroupWorkloadExists PodNodeSelector PodResizeValidator PodTolerationRestriction
  PodTopologyLabels RuntimeClass
  ValidatingAdmissionPolicy`.split(/\s+/);

export interface PluginSelection {
  readonly enabled: ReadonlySet<string>;
  /** Why the API server refuses to start. */
  readonly errors: readonly string[];
  /** A log line about plugins that the flags name but the lab doesn't simulate. */
  readonly warning: string | undefined;
}

/** Source: apiserver pkg/server/options/admission.go `Validate` */
export function selectPlugins(
  enable: readonly string[],
  disable: readonly string[],
): PluginSelection {
  const checkNames = (verb: string, names: readonly string[]): string[] =>
    names
      .filter((name) => !simulated.includes(name) && !notSimulated.includes(name))
      .map((name) => `${verb}-admission-plugins plugin ${JSON.stringify(name)} is unknown`);
  const errors = [...checkNames('enable', enable), ...checkNames('disable', disable)];
  const both = [...new Set(enable)].filter((name) => disable.includes(name)).sort();
  if (both.length > 0) {
    const flags = 'enable-admission-plugins and disable-admission-plugins';
    errors.push(`[${both.join(' ')}] in ${flags} overlapped`);
  }
  const ignored = [...enable, ...disable].filter((name) => notSimulated.includes(name));
  const noun = ignored.length === 1 ? 'plugin' : 'plugins';
  const warning = `This lab does not model the admission ${noun} ${ignored.join(', ')}: ignored`;
  return {
    enabled: new Set([...simulatedByDefault, ...enable].filter((name) => !disable.includes(name))),
    errors,
    warning: ignored.length > 0 ? warning : undefined,
  };
}

/** The enabled plugins that run. A prebuilt cluster starts with a CNI, so it needs no taint. */
export function activePlugins({ enabled }: PluginSelection, kernel: Kernel): ReadonlySet<string> {
  const active = new Set(enabled);
  const { isEmpty, taintsNewNodes } = kernel.settings;
  if (!isEmpty || !taintsNewNodes) active.delete('TaintNodesByCondition');
  return active;
}
