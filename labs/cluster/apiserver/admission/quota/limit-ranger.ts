import {
  forbidden,
  type Container,
  type KubeObject,
  type LimitRange,
  type LimitRangeItem,
  type Pod,
  type Status,
} from '../../../api/index.ts';
import {
  canonicalAmount,
  totalOf,
  valueOf,
  type Amounts,
  type ClaimSize,
} from '../../../api/quota/index.ts';
import type { Admission } from '../plugin.ts';

/** Fills in missing requests and limits, and lists the defaulted values in an annotation. */
export function setDefaults({ object }: Admission, ranges: readonly LimitRange[]): undefined {
  const { metadata, spec } = object as Pod;
  for (const range of ranges) {
    const items = (range.spec.limits ?? []).filter(({ type }) => type === 'Container');
    const merge = (field: 'default' | 'defaultRequest'): Amounts =>
      Object.assign({}, ...items.map((item) => item[field])) as Amounts;
    const fill = (what: string) => (container: Container) => [
      ...fillSide(container, 'request', merge('defaultRequest'), what),
      ...fillSide(container, 'limit', merge('default'), what),
    ];
    const notes = [
      ...spec.containers.flatMap(fill('container')),
      ...(spec.initContainers ?? []).flatMap(fill('init container')),
    ];
    if (notes.length === 0) continue;
    const note = `LimitRanger plugin set: ${notes.join('; ')}`;
    metadata.annotations = { ...metadata.annotations, 'kubernetes.io/limit-ranger': note };
  }
}

function fillSide(
  container: Container,
  side: 'request' | 'limit',
  defaults: Amounts,
  what: string,
): string[] {
  const given = container.resources?.[`${side}s`] ?? {};
  const missing = Object.keys(defaults).filter((name) => !(name in given));
  if (missing.length === 0) return [];
  container.resources = { ...container.resources, [`${side}s`]: { ...defaults, ...given } };
  return [`${missing.sort().join(', ')} ${side} for ${what} ${container.name}`];
}

/** Checks each LimitRange in turn. The first one that fails reports all of its violations. */
export function checkBounds(
  { kind, name, object }: Admission,
  ranges: readonly LimitRange[],
): Status | undefined {
  for (const { spec } of ranges) {
    const found = (spec.limits ?? []).flatMap((item) =>
      resourcesFor(item, object).flatMap((resources) => checkItem(item, resources)),
    );
    const errors = [...new Set(found)];
    if (errors.length === 0) continue;
    const why = errors.length === 1 ? errors[0]! : `[${errors.join(', ')}]`;
    return forbidden({ group: kind.group, resource: kind.plural }, name, why);
  }
  return undefined;
}

interface Resources {
  readonly requests?: Amounts;
  readonly limits?: Amounts;
}

/** Returns the resources to check against a limit: each container's, the pod's or the claim's. */
function resourcesFor({ type }: LimitRangeItem, object: KubeObject): Resources[] {
  if (object.kind !== 'Pod') {
    const requests = (object.spec as ClaimSize).resources?.requests ?? {};
    return type === 'PersistentVolumeClaim' ? [{ requests }] : [];
  }
  const { spec } = object as Pod;
  if (type === 'Pod')
    return [{ requests: totalOf(spec, 'requests'), limits: totalOf(spec, 'limits') }];
  if (type !== 'Container') return [];
  return [...spec.containers, ...(spec.initContainers ?? [])].map(
    ({ resources = {} }) => resources,
  );
}

function checkItem(item: LimitRangeItem, { limits = {}, requests = {} }: Resources): string[] {
  const { type, min = {}, max = {}, maxLimitRequestRatio: ratios = {} } = item;
  const isClaim = type === 'PersistentVolumeClaim';
  const check = (word: 'minimum' | 'maximum', [name, bound]: [string, string]): string[] => {
    const rule = `${word} ${name} usage per ${type} is ${bound}`;
    const values = { request: requests[name], limit: limits[name] };
    const sides =
      word === 'maximum' && !isClaim
        ? (['limit', 'request'] as const)
        : (['request', 'limit'] as const);
    if (values[sides[0]] === undefined) return [`${rule}.  No ${sides[0]} is specified`];
    const sign = word === 'maximum' ? 1n : -1n;
    const side = sides.find((one) => (valueOf(values[one] ?? bound) - valueOf(bound)) * sign > 0n);
    return side ? [`${rule}, but ${side} is ${canonicalAmount(values[side]!)}`] : [];
  };
  const checkRatio = ([name, bound]: [string, string]): string[] => {
    const rule = `${name} max limit to request ratio per ${type} is ${bound}, but`;
    const [request, limit] = [valueOf(requests[name]), valueOf(limits[name])];
    if (request === 0n) return [`${rule} no request is specified or request is 0`];
    if (limit === 0n) return [`${rule} no limit is specified or limit is 0`];
    if (limit * 1_000n <= valueOf(bound) * request) return [];
    return [`${rule} provided ratio is ${(Number(limit) / Number(request)).toFixed(6)}`];
  };
  return [
    ...Object.entries(min).flatMap((entry) => check('minimum', entry)),
    ...Object.entries(max).flatMap((entry) => check('maximum', entry)),
    ...(isClaim ? [] : Object.entries(ratios).flatMap(checkRatio)),
  ];
}
