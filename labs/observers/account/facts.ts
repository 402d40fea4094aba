/*
 * What a sentence can assert about a scene. A demo's phase and a step's point list their facts, and
 * are shown as true only while `holdAll` says so.
 *
 *     [requests('api', 'fails'), hasQuorum(false), some('pod', { app: 'shop', isServing: true })]
 */
import type { Scene } from '../scene-shape.ts';
import { quorumOf } from './quorum.ts';
import { listSubjects, type SubjectKind, type Subjects } from './subjects.ts';
import { verdictFor, type Target, type Verdict } from './verdict.ts';

export type Fact =
  | { readonly kind: 'requests'; readonly target: Target; readonly verdicts: readonly Verdict[] }
  | { readonly kind: 'quorum'; readonly isHeld: boolean }
  | { readonly kind: 'power-for-quorum' }
  | { readonly kind: 'late-deletion' }
  | CountFact
  | { readonly kind: 'any'; readonly facts: readonly Fact[] };

interface CountFact {
  readonly kind: 'count';
  readonly subject: SubjectKind;
  readonly where: object;
  readonly min: number;
  readonly max: number;
}

/** Each field has the given value, or one of those in a list. */
export type Where<Kind extends SubjectKind> = {
  readonly [Field in keyof Subjects[Kind]]?:
    Subjects[Kind][Field] | readonly Subjects[Kind][Field][];
};

/** A request that's sent now has one of these fates. */
export function requests(target: Target, ...verdicts: readonly Verdict[]): Fact {
  return { kind: 'requests', target, verdicts };
}

export function hasQuorum(isHeld: boolean): Fact {
  return { kind: 'quorum', isHeld };
}

/** Enough etcd members have power for a quorum, whether or not they've started. */
export const hasPowerForQuorum: Fact = { kind: 'power-for-quorum' };

/** The reader's latest request timed out, but the pod that it was to delete is gone anyway. */
export const lateDeletion: Fact = { kind: 'late-deletion' };

export function between<Kind extends SubjectKind>(
  min: number,
  max: number,
  subject: Kind,
  where: Where<Kind>,
): Fact {
  // An incident's cause is copied as JSON, which has no Infinity.
  return { kind: 'count', subject, where, min, max: Math.min(max, Number.MAX_SAFE_INTEGER) };
}

export function exactly<Kind extends SubjectKind>(
  count: number,
  subject: Kind,
  where: Where<Kind>,
): Fact {
  return between(count, count, subject, where);
}

export function some<Kind extends SubjectKind>(subject: Kind, where: Where<Kind>): Fact {
  return between(1, Infinity, subject, where);
}

export function none<Kind extends SubjectKind>(subject: Kind, where: Where<Kind>): Fact {
  return exactly(0, subject, where);
}

export function anyOf(...facts: readonly Fact[]): Fact {
  return { kind: 'any', facts };
}

export function holdAll(scene: Scene, facts: readonly Fact[]): boolean {
  return facts.every((fact) => holds(scene, fact));
}

function holds(scene: Scene, fact: Fact): boolean {
  switch (fact.kind) {
    case 'requests':
      return fact.verdicts.some((verdict) => verdict === verdictFor(scene, fact.target));
    case 'quorum':
      return quorumOf(scene).hasQuorum === fact.isHeld;
    case 'power-for-quorum':
      return (
        select(scene, 'component', { name: 'etcd', isOn: true }).length >= quorumOf(scene).needed
      );
    case 'late-deletion':
      return wasDeletedLate(scene);
    case 'count': {
      const { length } = select(scene, fact.subject, fact.where);
      return length >= fact.min && length <= fact.max;
    }
    case 'any':
      return fact.facts.some((alternative) => holds(scene, alternative));
  }
}

function wasDeletedLate({ cluster }: Scene): boolean {
  const { apiRequest, pods = [] } = cluster ?? {};
  if (!apiRequest?.request.startsWith('delete pods/')) return false;
  const { isWaiting, request, status } = apiRequest;
  const hasTimedOut = status === undefined ? !isWaiting : status >= 500;
  const pod = pods.find(({ isOrphan, name }) => !isOrphan && request === `delete pods/${name}`);
  return hasTimedOut && (pod === undefined || pod.status === 'Terminating');
}

/** The subjects that a fact would count, for a sentence that names them. */
export function select<Kind extends SubjectKind>(
  scene: Scene,
  kind: Kind,
  where: Where<Kind>,
): Subjects[Kind][] {
  const fields = Object.entries(where) as [keyof Subjects[Kind], unknown][];
  return listSubjects(scene, kind).filter((subject) =>
    fields.every(([field, wanted]) => [wanted].flat().includes(subject[field])),
  );
}
