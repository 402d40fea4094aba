// Applies a namespace's policy to one request. Source: admission/admission.go
import {
  forbidden,
  invalid,
  isSame,
  podKind,
  type CronJob,
  type Deployment,
  type Pod,
  type PodTemplate,
  type Status,
} from '../../../api/index.ts';
import type { Admission } from '../plugin.ts';
import { plural } from './control.ts';
import { containersOf, findViolations } from './evaluate.ts';
import { formatStandard, mayBeStricter, parsePolicy } from './policy.ts';
import type { Labels, Policy, Standard } from './policy.ts';

/** Adds any warnings to the request, and returns the rejection if there is one. */
export function reviewRequest(admission: Admission, labels: Labels): Status | undefined {
  const { kind, name, object, old, warnings } = admission;
  const policy = parsePolicy(labels);
  if (kind.kind === 'Namespace') return reviewNamespace(admission, policy);
  const pod = templateOf(admission);
  if (kind.kind === 'Pod') {
    // Allow updates that keep the images, so labels and finalizers can change under a stricter
    // policy.
    if (old && isSame(imagesOf(object as Pod), imagesOf(old as Pod))) return undefined;
    const denial = describeViolations(policy.enforce, pod);
    if (denial) return forbidden({ group: '', resource: 'pods' }, name, `violates ${denial}`);
  }
  const warning = describeViolations(policy.warn, pod);
  if (warning) warnings.push(`would violate ${warning}`);
  return undefined;
}

function templateOf({ kind, object }: Admission): PodTemplate {
  if (kind.kind === 'Pod') return object as Pod;
  if (kind.kind === 'CronJob') return (object as CronJob).spec.jobTemplate.spec.template;
  return (object as Deployment).spec.template;
}

function imagesOf({ spec }: Pod): (string | undefined)[] {
  return containersOf(spec).map(({ image }) => image);
}

function describeViolations(standard: Standard, pod: PodTemplate): string | undefined {
  const details = findViolations(standard, pod).map(
    ({ reason, detail }) => `${reason} (${detail})`,
  );
  if (details.length === 0) return undefined;
  return `PodSecurity ${formatStandard(standard)}: ${details.join(', ')}`;
}

function reviewNamespace(admission: Admission, { enforce, errors }: Policy): Status | undefined {
  const { kind, name, old, admissionContext, warnings } = admission;
  const before = parsePolicy(old?.metadata.labels);
  if (errors.length > 0 && !isSame(errors, before.errors)) return invalid(kind, name, errors);
  if (!old || !mayBeStricter(enforce, before.enforce)) return undefined;
  const pods = admissionContext.listKnown(podKind).filter((pod) => pod.metadata.namespace === name);
  const summaries = summarizePods(enforce, pods);
  if (summaries.length > 0) {
    const level = `the new PodSecurity enforce level ${formatStandard(enforce)}`;
    warnings.push(`existing pods in namespace "${name}" violate ${level}`, ...summaries);
  }
  return undefined;
}

/** One line for each group of pods that violate the same controls. */
function summarizePods(standard: Standard, pods: readonly Pod[]): string[] {
  const groups = new Map<string, string[]>();
  for (const pod of pods) {
    const reasons = findViolations(standard, pod)
      .map(({ reason }) => reason)
      .join(', ');
    if (reasons === '') continue;
    if (!groups.has(reasons)) groups.set(reasons, []);
    groups.get(reasons)!.push(pod.metadata.name!);
  }
  const lines = [...groups].map(([reasons, names]) => {
    const [first, ...others] = names.sort();
    const more = others.length > 0 ? ` (and ${others.length} other ${plural('pod', others)})` : '';
    return `${first}${more}: ${reasons}`;
  });
  return lines.sort();
}
