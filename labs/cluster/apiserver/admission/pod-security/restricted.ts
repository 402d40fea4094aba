// The controls that the restricted level adds. Source: policy/check_*.go
import type { Volume } from '../../../api/index.ts';
import { describeAddedCapabilities, seccomp as baselineSeccomp } from './baseline.ts';
import {
  containersWhere,
  contextOf,
  formatList,
  hasUserNamespace,
  describeMatchingContexts,
  sortedSet,
  useOrUses,
  violation,
  type Control,
  type PodSubject,
} from './control.ts';

const allowedVolumeTypes = [
  ...['configMap', 'csi', 'downwardAPI', 'emptyDir', 'ephemeral', 'image'],
  ...['persistentVolumeClaim', 'projected', 'secret'],
];

/** From v1.25, controls for Linux-only fields don't apply to Windows pods. */
function isWindows({ minor, spec }: PodSubject): boolean {
  return minor >= 25 && spec.os?.name === 'windows';
}

export const privilegeEscalation: Control = (subject) => {
  if (subject.minor < 8 || isWindows(subject)) return undefined;
  const who = containersWhere(subject, (context) => context.allowPrivilegeEscalation !== false);
  const what = 'must set securityContext.allowPrivilegeEscalation=false';
  return violation('allowPrivilegeEscalation != false', who, what);
};

export const capabilities: Control = (subject) => {
  if (isWindows(subject)) return undefined;
  const who = containersWhere(subject, (context) => !context.capabilities?.drop?.includes('ALL'));
  const details = [
    who && `${who} must set securityContext.capabilities.drop=["ALL"]`,
    describeAddedCapabilities(subject, ['NET_BIND_SERVICE']),
  ].filter((detail) => detail !== '');
  if (details.length === 0) return undefined;
  return { reason: 'unrestricted capabilities', detail: details.join('; ') };
};

export const volumeTypes: Control = ({ spec }) => {
  const typeOf = (volume: Volume): string =>
    Object.keys(volume).find((key) => key !== 'name') ?? 'unknown';
  const volumes = (spec.volumes ?? []).filter((one) => !allowedVolumeTypes.includes(typeOf(one)));
  const names = volumes.map(({ name }) => name);
  const types = formatList('restricted volume type', sortedSet(volumes.map(typeOf)));
  const what = `${useOrUses(names)} ${types}`;
  return violation('restricted volume types', formatList('volume', names), what);
};

export const runAsNonRoot: Control = (subject) => {
  if (hasUserNamespace(subject)) return undefined;
  const reason = 'runAsNonRoot != true';
  const who = describeMatchingContexts(subject, (context) => context.runAsNonRoot === false);
  if (who !== '') return violation(reason, who, 'must not set securityContext.runAsNonRoot=false');
  if (contextOf(subject.spec).runAsNonRoot) return undefined;
  const unset = containersWhere(subject, (context) => context.runAsNonRoot === undefined);
  const what = 'must set securityContext.runAsNonRoot=true';
  return violation(reason, unset && `pod or ${unset}`, what);
};

export const runAsUser: Control = (subject) => {
  if (subject.minor < 23 || hasUserNamespace(subject)) return undefined;
  const who = describeMatchingContexts(subject, (context) => context.runAsUser === 0);
  return violation('runAsUser=0', who, 'must not set runAsUser=0');
};

export const seccomp: Control = (subject) => {
  if (isWindows(subject)) return undefined;
  const unconfined = baselineSeccomp(subject);
  if (unconfined || contextOf(subject.spec).seccompProfile) return unconfined;
  const unset = containersWhere(subject, (context) => context.seccompProfile === undefined);
  const what = 'must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"';
  return violation('seccompProfile', unset && `pod or ${unset}`, what);
};
