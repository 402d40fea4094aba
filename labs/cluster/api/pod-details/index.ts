/*
 * The part of pod validation that loads on demand: scheduling rules, DNS, security contexts,
 * references to fields and files, hooks and extended resources. kinds/pod-validation.ts has the
 * rest. Saved labs whose generation lacks `hasFullValidation` skip these checks.
 *
 * Unlike upstream, these errors follow the others instead of being mixed in with them. Windows
 * options, resource claims, pod-level resources and most volume plugins aren't validated.
 *
 * Source: pkg/apis/core/validation/validation.go `ValidatePodSpec`
 */
import type { FieldError } from '../field-error.ts';
import type { PodSpec } from '../kinds/pod-spec.ts';
import type { KubeObject } from '../object.ts';
import { checkDns, checkHostAliases } from './dns.ts';
import { checkEnvironment } from './environment.ts';
import { checkHooks, checkProbeDetails } from './handlers.ts';
import { checkResources, isSuperseded } from './resources.ts';
import { checkAffinity, checkGates, checkSpreadConstraints } from './scheduling.ts';
import { checkContainerSecurity, checkHostSettings, checkPodSecurity } from './security.ts';
import { checkMounts, checkVolumeSource } from './volumes.ts';

const specPaths: Readonly<Record<string, string>> = {
  CronJob: 'spec.jobTemplate.spec.template.spec',
  Pod: 'spec',
  PodTemplate: 'template.spec',
};

/** Adds to the errors that a pod, or an object with a pod template, has from its kind's checks. */
export function withPodDetailErrors(
  kind: string,
  object: KubeObject,
  errors: readonly FieldError[],
): FieldError[] {
  const at = specPaths[kind] ?? 'spec.template.spec';
  const spec = at
    .split('.')
    .reduce<unknown>((inner, key) => (inner as Record<string, unknown> | undefined)?.[key], object);
  const all = [
    ...errors.filter((error) => !isSuperseded(error)),
    ...(spec ? checkSpec(spec as PodSpec, at) : []),
  ];
  return [...new Map(all.map((error) => [`${error.field}: ${error.text}`, error])).values()];
}

function checkSpec(spec: PodSpec, at: string): FieldError[] {
  const invalidVolumes = new Set<string>();
  const volumeErrors = (spec.volumes ?? []).flatMap((volume, index) => {
    const errors = checkVolumeSource(volume, `${at}.volumes[${index}]`);
    if (errors.length > 0) invalidVolumes.add(volume.name);
    return errors;
  });
  const lists = ['containers', 'initContainers', 'ephemeralContainers'] as const;
  const containerErrors = lists.flatMap((list) =>
    (spec[list] ?? []).flatMap((container, index) => {
      const path = `${at}.${list}[${index}]`;
      // Other containers can't have hooks or probes at all, which is reported already.
      const hasHandlers = list === 'containers' || container.restartPolicy === 'Always';
      return [
        ...checkEnvironment(container, path),
        ...checkMounts(container, invalidVolumes, `${path}.volumeMounts`),
        ...checkResources(container, `${path}.resources`),
        ...checkContainerSecurity(container, spec, `${path}.securityContext`),
        ...(hasHandlers ? checkHooks(container, spec, `${path}.lifecycle`) : []),
        ...(hasHandlers ? checkProbeDetails(container, path) : []),
      ];
    }),
  );
  return [
    ...volumeErrors,
    ...containerErrors,
    ...checkPodSecurity(spec, `${at}.securityContext`),
    ...checkAffinity(spec, `${at}.affinity`),
    ...checkDns(spec, `${at}.dnsConfig`),
    ...checkGates(spec, `${at}.schedulingGates`),
    ...checkSpreadConstraints(spec, `${at}.topologySpreadConstraints`),
    ...checkHostAliases(spec, `${at}.hostAliases`),
    ...checkHostSettings(spec, at),
  ];
}
