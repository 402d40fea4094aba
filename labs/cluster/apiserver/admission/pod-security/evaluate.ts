import type { Container, Pod, PodTemplate } from '../../../api/index.ts';
import * as baseline from './baseline.ts';
import { hasUserNamespace, type Control, type PodSubject, type Violation } from './control.ts';
import type { Standard } from './policy.ts';
import * as restricted from './restricted.ts';

/** Returns a pod's violations in upstream's order. Source: policy/registry.go */
export function findViolations({ level, minor }: Standard, pod: PodTemplate): Violation[] {
  if (level === 'privileged') return [];
  const { metadata, spec } = pod;
  const annotations = metadata?.annotations ?? {};
  const subject: PodSubject = { annotations, spec, containers: containersOf(spec), minor };
  return controlsFor(subject, level === 'restricted').flatMap((control) => control(subject) ?? []);
}

export function containersOf(spec: Pod['spec']): Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])];
}

/**
 * Selects the controls to run. At the restricted level, some baseline controls are replaced by
 * stricter ones, starting with the version that introduced each replacement.
 */
function controlsFor(subject: PodSubject, isRestricted: boolean): Control[] {
  const isRestrictedSince = (minor: number): boolean => isRestricted && subject.minor >= minor;
  const controls = [
    baseline.appArmor,
    !isRestrictedSince(22) && baseline.capabilities,
    baseline.hostNamespaces,
    !isRestricted && baseline.hostPathVolumes,
    baseline.hostPorts,
    baseline.hostProbes,
    baseline.privileged,
    !isRestrictedSince(35) && !hasUserNamespace(subject) && baseline.procMount,
    baseline.seLinux,
    !isRestrictedSince(19) && baseline.seccomp,
    baseline.sysctls,
    baseline.hostProcess,
    isRestricted && restricted.privilegeEscalation,
    isRestrictedSince(22) && restricted.capabilities,
    isRestrictedSince(35) && baseline.procMount,
    isRestricted && restricted.volumeTypes,
    isRestricted && restricted.runAsNonRoot,
    isRestricted && restricted.runAsUser,
    isRestrictedSince(19) && restricted.seccomp,
  ];
  return controls.filter((control) => control !== false);
}
