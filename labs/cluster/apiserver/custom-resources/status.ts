import {
  isEstablished,
  type CustomNames,
  type CustomResourceDefinition,
  type DefinitionCondition,
} from '../../api/index.ts';

type Status = NonNullable<CustomResourceDefinition['status']>;
type Finding = readonly [type: string, isTrue: boolean, reason: string, message: string];

/**
 * Computes a CRD's status. A name is accepted if no other CRD in the group uses it. Once all names
 * are accepted, the CRD becomes Established and stays that way.
 *
 * Source: apiextensions-apiserver pkg/controller/status, establish, finalizer
 */
export function statusOf(
  crd: CustomResourceDefinition,
  all: readonly CustomResourceDefinition[],
  now: string,
): Status {
  const others = all
    .filter(
      ({ metadata, spec }) => spec.group === crd.spec.group && metadata.uid !== crd.metadata.uid,
    )
    .flatMap(({ status }) => status?.acceptedNames ?? []);
  const { acceptedNames, conflict } = acceptNames(crd, others);
  const findings: Finding[] = [
    conflict ?? ['NamesAccepted', true, 'NoConflicts', 'no conflicts found'],
    conflict && !isEstablished(crd)
      ? ['Established', false, 'NotAccepted', 'not all names are accepted']
      : ['Established', true, 'InitialNamesAccepted', 'the initial names have been accepted'],
  ];
  if (crd.metadata.deletionTimestamp !== undefined) {
    const message = 'CustomResource deletion is in progress';
    findings.push(['Terminating', true, 'InstanceDeletionInProgress', message]);
  }
  const conditions = findings.map(([type, isTrue, reason, message]): DefinitionCondition => {
    const status = isTrue ? 'True' : 'False';
    const old = crd.status?.conditions?.find((one) => one.type === type && one.status === status);
    return { type, status, lastTransitionTime: old?.lastTransitionTime ?? now, reason, message };
  });
  return { ...crd.status, acceptedNames, conditions };
}

function acceptNames({ spec, status }: CustomResourceDefinition, others: readonly CustomNames[]) {
  const resources = others.flatMap((one) => [one.plural, one.singular, ...(one.shortNames ?? [])]);
  const kinds = others.flatMap((one) => [one.kind, one.listKind]);
  const accepted: Record<string, unknown> = { ...spec.names };
  let conflict: Finding | undefined;
  for (const [field, taken, reason] of [
    ['plural', resources, 'PluralConflict'],
    ['singular', resources, 'SingularConflict'],
    ['shortNames', resources, 'ShortNamesConflict'],
    ['kind', kinds, 'KindConflict'],
    ['listKind', kinds, 'ListKindConflict'],
  ] as const) {
    const before = status?.acceptedNames?.[field];
    const wanted = [spec.names[field] ?? []].flat();
    const clash = wanted.find((name) => taken.includes(name) && ![before].flat().includes(name));
    if (clash === undefined) continue;
    conflict = ['NamesAccepted', false, reason, `"${clash}" is already in use`];
    if (before === undefined) delete accepted[field];
    else accepted[field] = before;
  }
  return { acceptedNames: accepted as unknown as CustomNames, conflict };
}
