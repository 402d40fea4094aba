/* Sorts objects into those that a drill uses, ignores or can't judge, and collects the notes. */
import {
  addTypes,
  decodeAs,
  groupVersionOf,
  isFields,
  kindOf,
  listedKinds,
  type Json,
  type JsonFields,
  type KindRules,
  type KubeObject,
  type PodTemplate,
} from '../../cluster/api/index.ts';
import { checkMeta } from '../../cluster/api/meta-rule.ts';
import { moreTypeTable } from '../../cluster/api/more-type-table.ts';
import { withPodDetailErrors } from '../../cluster/api/pod-details/index.ts';
import { limitRangeRules } from '../../cluster/api/rules/limit-range.ts';
import { resourceQuotaRules } from '../../cluster/api/rules/resource-quota.ts';
import { kindRules as statefulSetRules } from '../../cluster/api/rules/stateful-set.ts';
import { formatWorkload, type WorkloadName, type Workloads } from '../../designer/workloads.ts';
import { readControl, type Control } from './controls.ts';
import {
  formatPlace,
  ManifestError,
  printable,
  UNRENDERED,
  type Contents,
  type Found,
  type Place,
} from './documents.ts';
import type { Pods } from './pod-rules.ts';
import { podlessKinds } from './podless-kind-table.ts';
import { readInterceptors, type Interceptor } from './webhooks.ts';

/** An object of a built-in kind, whose fields have the right types. */
export interface Entry {
  readonly object: KubeObject;
  readonly place: Place;
  /** The paths of the fields that its kind doesn't have. */
  readonly unknown: readonly string[];
  /** Where a different definition was, which this one replaces. */
  readonly replaced: Place | undefined;
  /** Unchecked, so that a newer cluster's status can't make the object invalid. */
  readonly status: JsonFields | undefined;
}

export const WORKLOAD_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Pod'];
/** These are simulated, and decide where the workloads run or when they're evicted. */
const SETTING_KINDS = [
  'PriorityClass',
  'HorizontalPodAutoscaler',
  'StorageClass',
  'RuntimeClass',
  'LimitRange',
  'ResourceQuota',
  'PodDisruptionBudget',
  'PersistentVolumeClaim',
];
const USED_KINDS = [
  ...WORKLOAD_KINDS,
  ...SETTING_KINDS,
  'Namespace',
  // These aren't simulated, but decide whether a workload can be judged.
  'Node',
  'PersistentVolume',
  'CSINode',
  'CSIStorageCapacity',
];
export const NOT_SIMULATED: ReadonlyMap<string, string> = new Map([
  ['Job', 'A Job runs to completion, so it has no availability to measure.'],
  ['CronJob', 'A CronJob’s pods run to completion, so it has no availability to measure.'],
  ['ReplicationController', 'The lab doesn’t simulate ReplicationControllers.'],
]);
const CUSTOM =
  'The lab doesn’t run this kind’s controller, which may create or scale pods. ' +
  'No room was kept for them.';
/** The cluster loads these rules on demand, so `kindOf` may not have them yet. */
const RULES = new Map<string, unknown>([
  ['LimitRange', limitRangeRules],
  ['ResourceQuota', resourceQuotaRules],
  ['StatefulSet', statefulSetRules.StatefulSet],
]);
const PLACEHOLDER = /\{\{|\$\{?[A-Z_]/;
/** Longer lists of names are cut short or counted. */
const LISTED_MAX = 5;

/** Whether `--allow-unjudged` names an object, such as `Job shop/report`. */
export type IsAllowed = (what: string) => boolean;

export class Inventory {
  readonly controls: Control[] = [];
  readonly interceptors: Interceptor[] = [];
  /** Long-running pods that a real cluster would have, but the drill doesn't run. */
  readonly absent: Pods[] = [];
  /** Workloads that are scaled to zero, which a rule may select to no effect. */
  readonly idle: Pods[] = [];
  readonly #entries = new Map<string, Entry>();
  /** The results of `list`, which is called for every claim. */
  readonly #lists = new Map<string, readonly Entry[]>();
  /** By kind and reason. */
  readonly #unjudged = new Map<string, { kind: string; why: string; names: Set<string> }>();
  /** The subjects of each warning. */
  readonly #warnings = new Map<string, Set<string>>();
  /** Absent on the designer's page, which has no such option. */
  readonly #isAllowed: IsAllowed | undefined;

  constructor({ found, skipped }: Contents, isAllowed?: IsAllowed) {
    this.#isAllowed = isAllowed;
    addTypes(moreTypeTable);
    for (const place of skipped) {
      this.warn('These documents aren’t Kubernetes objects, and were skipped', formatPlace(place));
    }
    for (const one of found) this.#add(one);
  }

  list(...kinds: readonly string[]): readonly Entry[] {
    const all =
      this.#lists.get(kinds.join()) ??
      [...this.#entries.values()].filter(({ object }) => kinds.includes(object.kind));
    this.#lists.set(kinds.join(), all);
    return all;
  }

  find(kind: string, namespace: string, name: string): Entry | undefined {
    return this.#entries.get(formatName({ kind, namespace, name }));
  }

  /**
   * Only for what can't turn a failure into a pass. Anything else needs `skip`.
   * @param message a sentence without its full stop, which the subjects follow
   */
  warn(message: string, subject: string): void {
    const subjects = this.#warnings.get(message) ?? new Set();
    this.#warnings.set(message, subjects.add(printable(subject)));
  }

  skip(name: WorkloadName, why: string): void {
    const kind = printable(name.kind);
    const group = this.#unjudged.get(`${kind} ${why}`) ?? { kind, why, names: new Set() };
    group.names.add(printable(formatName(name)));
    this.#unjudged.set(`${kind} ${why}`, group);
  }

  /** True if the command would fail `--fail-on` for leaving this object unjudged. */
  needsVerdict(name: WorkloadName): boolean {
    return this.#isAllowed?.(printable(formatName(name))) === false;
  }

  /** True if `--allow-unjudged` names this object. */
  isWaived(name: WorkloadName): boolean {
    return this.#isAllowed?.(printable(formatName(name))) === true;
  }

  /** True if the command may leave `cause` unjudged, but not the workload that it affects. */
  maySetAside(cause: WorkloadName, workload: WorkloadName): boolean {
    return this.needsVerdict(workload) && !this.needsVerdict(cause);
  }

  isSkipped(name: WorkloadName): boolean {
    const what = printable(formatName(name));
    return [...this.#unjudged.values()].some(({ names }) => names.has(what));
  }

  /** Validates the reduced form of an entry, and lists the entry as unjudged if it's invalid. */
  accepts({ place }: Entry, object: KubeObject): boolean {
    const draft = structuredClone(object);
    const kind = { ...kindOf(draft)!, ...(RULES.get(draft.kind) as KindRules | undefined) };
    kind.setDefaults(draft);
    const errors = withPodDetailErrors(kind.kind, draft, kind.validate(draft));
    const [error] = [...checkMeta(draft, kind), ...errors];
    if (error === undefined) return true;
    this.#refuse(nameOf(object), place, `${error.field}: ${error.text}`, error.text);
    return false;
  }

  notes(): Pick<Workloads, 'unjudged' | 'warnings'> {
    // `--allow-unjudged` can match an object by name only if it's listed by name.
    const isNamed = (kind: string, names: ReadonlySet<string>): boolean =>
      this.#isAllowed?.(kind) === false && [...names].some(this.#isAllowed);
    const unjudged = [...this.#unjudged.values()].flatMap(({ kind, names, why }) =>
      names.size > LISTED_MAX && !WORKLOAD_KINDS.includes(kind) && !isNamed(kind, names)
        ? [{ what: `${kind} (${names.size} objects)`, why }]
        : [...names].map((what) => ({ what, why })),
    );
    const warnings = [...this.#warnings].map(([message, subjects]) => {
      const more = subjects.size > LISTED_MAX ? ` and ${subjects.size - LISTED_MAX} more` : '';
      return `${message}: ${[...subjects].slice(0, LISTED_MAX).join(', ')}${more}.`;
    });
    return { unjudged, warnings };
  }

  #add({ fields, place }: Found): void {
    const { apiVersion, kind } = fields as { apiVersion: string; kind: string };
    const name = readName(fields);
    const group = apiVersion.includes('/') ? apiVersion.split('/')[0]! : '';
    if (isHelmTest(fields)) return;
    if (PLACEHOLDER.test(`${apiVersion} ${kind} ${name.namespace} ${name.name}`)) {
      throw new ManifestError(place, UNRENDERED);
    }
    if (podlessKinds.get(group)?.includes(kind)) {
      return this.warn('These custom resources run no pods, and were left out', kind);
    }
    const isBuiltIn = group === 'extensions' || listedKinds.some((one) => one.group === group);
    const control = readControl(group, name, fields);
    if (control) return void this.controls.push({ ...control, source: name });
    if (!isBuiltIn || NOT_SIMULATED.has(kind)) this.#addTemplate(name, fields);
    if (!isBuiltIn) return this.skip(name, CUSTOM);
    if (NOT_SIMULATED.has(kind)) return this.skip(name, NOT_SIMULATED.get(kind)!);
    if (/(?:AdmissionPolicy|WebhookConfiguration)$/.test(kind)) {
      this.interceptors.push(...readInterceptors(name, fields));
      return this.warn('These admission webhooks and policies weren’t applied', name.name);
    }
    const known = listedKinds.find((one) => one.kind === kind);
    if (known === undefined) {
      if (kind === 'PodSecurityPolicy') return;
      return this.skip(name, `Kubernetes has no such kind in \`${printable(apiVersion)}\`.`);
    }
    if (!USED_KINDS.includes(kind)) return;
    const current = groupVersionOf(known);
    if (apiVersion !== current && WORKLOAD_KINDS.includes(kind)) {
      return this.skip(name, `Its \`apiVersion\` must be \`${current}\`.`);
    }
    // `helm template` can't see the cluster, so many charts fall back to `policy/v1beta1`.
    if (apiVersion !== current && kind !== 'HorizontalPodAutoscaler') {
      this.warn(`These were read as \`${current}\`, not as their own version`, formatName(name));
    }
    this.#decode({ ...fields, apiVersion: current }, name, place);
  }

  /** Notes the pods of a kind that isn't simulated, such as a Job or an Argo Rollout. */
  #addTemplate(name: WorkloadName, { spec }: JsonFields): void {
    if (!isFields(spec) || spec['replicas'] === 0) return;
    if (name.kind.endsWith('Job')) {
      if (!/"(?:requests|limits)":\{"/.test(JSON.stringify(spec))) return;
      return this.warn('While these run, they take up room that wasn’t counted', formatName(name));
    }
    if (!isFields(spec['template'])) return;
    const decoded = decodeAs<PodTemplate>('PodTemplateSpec', spec['template']);
    if (typeof decoded === 'string' || !decoded.value.spec?.containers) return;
    this.absent.push(podsOf(name, decoded.value, Number(spec['replicas']) || 1));
  }

  #decode(fields: JsonFields, name: WorkloadName, place: Place): void {
    const { status, ...desired } = fields;
    const decoded = decodeAs<KubeObject>(name.kind, desired);
    if (typeof decoded === 'string') {
      const { spec } = fields;
      return this.#refuse(name, place, decoded, isFields(spec) ? spec['replicas'] : undefined);
    }
    const what = formatName(name);
    const { kind, ...identity } = name;
    const object = { ...decoded.value, kind, metadata: { ...decoded.value.metadata, ...identity } };
    const earlier = this.#entries.get(what);
    if (earlier && kind !== 'Namespace') {
      const places = [earlier.place, place].map(formatPlace).join(' and ');
      this.warn('These are defined twice, and the last definition was used', `${what} (${places})`);
    }
    const isChanged = earlier && formatSettings(earlier.object) !== formatSettings(object);
    const entry: Entry = {
      object,
      place,
      // Every version of an autoscaler is read as the current one, whose fields differ.
      unknown: kind === 'HorizontalPodAutoscaler' ? [] : decoded.unknown.map(hideValue),
      replaced: isChanged ? earlier.place : earlier?.replaced,
      status: isFields(status) ? status : undefined,
    };
    this.#entries.set(what, entry);
    for (const field of entry.unknown) {
      this.warn('These unknown fields were ignored', `${field} in ${what}`);
    }
    const doubt = SETTING_KINDS.includes(kind) ? explainSetting(entry) : undefined;
    if (doubt !== undefined && !this.isSkipped(name)) this.skip(name, doubt);
  }

  /** @param value what the error is about, which may be a template's placeholder */
  #refuse(name: WorkloadName, place: Place, error: string, value: Json | undefined): void {
    if (typeof value === 'string' && PLACEHOLDER.test(value)) {
      throw new ManifestError(place, UNRENDERED);
    }
    this.skip(name, `The API server would refuse ${formatPlace(place)}: \`${printable(error)}\`.`);
  }
}

export function nameOf({ kind, metadata }: KubeObject): WorkloadName {
  return { kind, namespace: metadata.namespace ?? '', name: metadata.name ?? '' };
}

export function podsOf(
  name: WorkloadName,
  { metadata, spec }: PodTemplate,
  replicas: number,
): Pods {
  const what = printable(formatName(name));
  return {
    what,
    namespace: name.namespace || 'default',
    replicas,
    labels: metadata?.labels ?? {},
    pod: spec,
  };
}

function formatSettings({ metadata: _metadata, ...settings }: KubeObject): string {
  return JSON.stringify(settings);
}

/** In flow-style YAML, what follows a comma in an unquoted password becomes a field's name. */
function hideValue(path: string): string {
  return path.replace(/(\.(?:env|httpHeaders)\[\d+\]\.).*/s, '$1…');
}

function explainSetting({ place, replaced, unknown }: Entry): string | undefined {
  if (replaced) {
    const places = [replaced, place].map(formatPlace).join(' and ');
    return `It has different definitions at ${places}, and only the last was tested.`;
  }
  const field = unknown.find((path) => !path.startsWith('metadata.'));
  if (field === undefined) return undefined;
  return `The drill doesn’t know its field \`${printable(field)}\`. Check the spelling and indentation.`;
}

/** Leaves out the namespace if there is none. */
function formatName(name: WorkloadName): string {
  return name.namespace === '' ? `${name.kind} ${name.name}`.trim() : formatWorkload(name);
}

function readName({ kind, metadata }: JsonFields): WorkloadName {
  const read = (key: string): string => {
    const value = isFields(metadata) ? metadata[key] : undefined;
    return typeof value === 'string' ? value : '';
  };
  const name = read('name') || read('generateName').replace(/-$/, '');
  // Only its definition says whether a custom resource has a namespace.
  const isNamespaced = listedKinds.find((one) => one.kind === kind)?.isNamespaced;
  const namespace = read('namespace') || (isNamespaced ? 'default' : '');
  return { kind: kind as string, namespace: isNamespaced === false ? '' : namespace, name };
}

/** `helm template` prints these, but only `helm test` creates them. */
function isHelmTest({ metadata }: JsonFields): boolean {
  const annotations = isFields(metadata) ? metadata['annotations'] : undefined;
  const hooks = isFields(annotations) ? annotations['helm.sh/hook'] : undefined;
  return typeof hooks === 'string' && hooks.split(',').every((hook) => /^ *test\b/.test(hook));
}
