/* Tells an author why a fact is false. Readers see an expectation's `otherwise` instead. */
import type { Scene } from '../scene-shape.ts';
import { holdAll, select, type Fact } from './facts.ts';
import { quorumOf } from './quorum.ts';
import { listSubjects } from './subjects.ts';
import { verdictFor } from './verdict.ts';

type CountFact = Extract<Fact, { kind: 'count' }>;

const SUBJECTS_SHOWN = 5;
/** The fields that tell one subject from another. */
const NAMING_FIELDS = ['name', 'host', 'node'];

/** For each fact that's false: a line with the fact, and another with what was found. */
export function explainFalseFacts(scene: Scene, facts: readonly Fact[]): string[] {
  return facts
    .filter((fact) => !holdAll(scene, [fact]))
    .flatMap((fact) => [`False: ${formatFact(fact)}`, `Found: ${describeFound(scene, fact)}`]);
}

/** As its author wrote it. */
function formatFact(fact: Fact): string {
  switch (fact.kind) {
    case 'requests':
      return `requests(${[fact.target, ...fact.verdicts].map(formatValue).join(', ')})`;
    case 'quorum':
      return `hasQuorum(${fact.isHeld})`;
    case 'power-for-quorum':
      return 'hasPowerForQuorum';
    case 'late-deletion':
      return 'lateDeletion';
    case 'count':
      return formatCount(fact);
    case 'any':
      return `anyOf(${fact.facts.map(formatFact).join(', ')})`;
  }
}

function formatCount({ max, min, subject, where }: CountFact): string {
  const rest = `'${subject}', ${formatFields(where, Object.keys(where))}`;
  if (max === 0) return `none(${rest})`;
  if (min === max) return `exactly(${min}, ${rest})`;
  if (min === 1 && max === Number.MAX_SAFE_INTEGER) return `some(${rest})`;
  return `between(${min}, ${max}, ${rest})`;
}

function describeFound(scene: Scene, fact: Fact): string {
  switch (fact.kind) {
    case 'requests': {
      const verdict = verdictFor(scene, fact.target);
      return verdict ? `requests('${fact.target}', '${verdict}')` : 'nothing to send a request to';
    }
    case 'quorum':
    case 'power-for-quorum':
      return `etcd has ${formatFields(quorumOf(scene), ['members', 'available', 'needed'])}`;
    case 'late-deletion':
      return 'no pod that a timed-out request deleted';
    case 'count':
      return describeCount(scene, fact);
    case 'any':
      return fact.facts.map((alternative) => describeFound(scene, alternative)).join('; ');
  }
}

/** If too many match, those are the surprise. If too few do, it's those that came closest. */
function describeCount(scene: Scene, { max, subject, where }: CountFact): string {
  const matching = select(scene, subject, where);
  const count = `${matching.length} matching`;
  if (matching.length > max) return `${count}: ${formatSubjects(matching, where)}`;

  const meant = Object.entries(where).filter(([field]) =>
    ['app', ...NAMING_FIELDS].includes(field),
  );
  const named = select(scene, subject, Object.fromEntries(meant));
  const candidates = named.length > 0 ? named : listSubjects(scene, subject);
  if (candidates.length === 0) return `no ${subject} at all`;
  return `${count}, among ${formatSubjects(candidates, where)}`;
}

function formatSubjects(subjects: readonly object[], where: object): string {
  const shown = subjects.slice(0, SUBJECTS_SHOWN).map((subject) => {
    const naming = NAMING_FIELDS.filter((field) => field in subject);
    return formatFields(subject, [...new Set([...naming, ...Object.keys(where)])]);
  });
  const hidden = subjects.length - shown.length;
  return shown.join(', ') + (hidden > 0 ? ` and ${hidden} more` : '');
}

function formatFields(owner: object, fields: readonly string[]): string {
  const pairs = fields.map((field) => `${field}: ${formatValue(Reflect.get(owner, field))}`);
  return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
}

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  return typeof value === 'string' ? `'${value}'` : String(JSON.stringify(value));
}
