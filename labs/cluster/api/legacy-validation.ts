/* What the API server accepts in saved labs whose generation lacks `hasFullValidation`. */
import { invalidValue, type FieldError } from './field-error.ts';
import type { Kind } from './kind.ts';
import type { PodTemplate } from './kinds/pod-template.ts';
import { asSelector, type MetaSelector } from './meta-selector.ts';
import type { KubeObject } from './object.ts';
import { matchesLabels } from './selector.ts';

interface Spec {
  readonly jobTemplate?: { readonly spec?: Spec };
  readonly selector?: object;
  readonly template?: PodTemplate;
  readonly timeZone?: string;
}

const SELECTOR = /^spec\.selector(\.match|: .*: invalid label selector$)/;

/** The errors that these labs don't get, as `field: text`. */
const laterErrors: Readonly<Record<string, readonly RegExp[]>> = {
  CronJob: [/^spec\.timeZone:/, /will be auto-generated$/, /\.manualSelector: Unsupported/],
  DaemonSet: [SELECTOR, /^spec\.(updateStrategy|minReadySeconds|revisionHistoryLimit)/],
  Deployment: [SELECTOR],
  Pod: [/^spec\.nodeName: .* schedulingGates/],
  ReplicaSet: [SELECTOR],
  ReplicationController: [SELECTOR],
  StatefulSet: [SELECTOR],
};

const AREAS = 'Africa|America|Antarctica|Asia|Atlantic|Australia|Etc|Europe|Indian|Pacific|US';
const TIME_ZONE = new RegExp(`^(UTC|GMT|[CEW]ET|(${AREAS})/[\\w/+-]+)$`);

/** Converts the errors of the full validation to those that such a lab gets. */
export function toLegacyErrors(
  { group, kind }: Kind,
  draft: KubeObject,
  errors: readonly FieldError[],
): FieldError[] {
  const counted = errors.filter((error) => !fitsInCodeUnits(draft, error));
  // A custom resource can share a built-in kind's name.
  if (group.includes('.')) return counted;
  const later = laterErrors[kind] ?? [];
  const kept = counted.filter((error) => !later.some((one) => one.test(format(error))));
  const { jobTemplate, selector, template, timeZone } = (draft.spec ?? {}) as Spec;
  if (timeZone !== undefined && !TIME_ZONE.test(timeZone)) {
    kept.push(invalidValue('spec.timeZone', timeZone, `unknown time zone ${timeZone}`));
  }
  // The full validation doesn't compare a malformed selector with the labels.
  if (later.includes(SELECTOR) && errors.some((error) => SELECTOR.test(format(error)))) {
    const labels = template?.metadata?.labels ?? null;
    const wanted = kind === 'ReplicationController' ? { matchLabels: selector } : selector;
    if (!matchesLabels(asSelector(wanted as MetaSelector), labels ?? {})) {
      const why = '`selector` does not match template `labels`';
      kept.push(invalidValue('spec.template.metadata.labels', labels, why));
    }
  }
  return [
    ...kept,
    ...checkHostPorts(template, 'spec.template'),
    ...checkHostPorts(jobTemplate?.spec?.template, 'spec.jobTemplate.spec.template'),
  ];
}

function format({ field, text }: FieldError): string {
  return `${field}: ${text}`;
}

/** These labs measure annotations and a ConfigMap's data in UTF-16 code units, not in bytes. */
function fitsInCodeUnits(draft: KubeObject, { field, reason, text }: FieldError): boolean {
  if (reason !== 'FieldValueTooLong') return false;
  const limit = Number(/\d+/.exec(text)?.[0]);
  if (field === 'metadata.annotations') {
    return (
      Object.entries(draft.metadata.annotations ?? {})
        .flat()
        .join('').length <= limit
    );
  }
  if (draft.kind !== 'ConfigMap') return false;
  const { binaryData, data } = draft as { binaryData?: object; data?: object };
  return Object.values({ ...data, ...binaryData }).join('').length <= limit;
}

/** These labs require a template with `hostNetwork` to spell out each `hostPort`. */
function checkHostPorts(template: PodTemplate | undefined, at: string): FieldError[] {
  if (!template?.spec?.hostNetwork) return [];
  const why = 'must match `containerPort` when `hostNetwork` is true';
  return template.spec.containers.flatMap(({ ports = [] }, index) =>
    ports.flatMap(({ containerPort, hostPort }, port) => {
      const path = `${at}.spec.containers[${index}].ports[${port}].hostPort`;
      return hostPort || !containerPort ? [] : [invalidValue(path, 0, why)];
    }),
  );
}
