import {
  parseLabelSelector,
  type MetaSelector,
  type PodDisruptionBudget,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { createErrorFor, metaOf, readName, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const budgetFlags: readonly Flag[] = [
  ...generatorFlags,
  make.text('min-available'),
  make.text('max-unavailable'),
  make.text('selector'),
];

/** Source: kubectl pkg/cmd/create/create_pdb.go */
export function* createBudget(session: Session): Task<number | Failure> {
  const name = readName(session, 'create poddisruptionbudget');
  if (name instanceof Failure) return name;
  if (session.text('selector') === '') return new Failure('a selector must be specified');
  const numbers = readNumbers(session);
  if (numbers instanceof Failure) return numbers;
  const selector = readSelector(session.text('selector'));
  if (selector instanceof Failure) return selector;
  const budget: PodDisruptionBudget = {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: metaOf(session, name),
    spec: { ...numbers, selector },
  };
  const path = `/apis/policy/v1/namespaces/${session.namespace}/poddisruptionbudgets`;
  return yield* sendObject(session, path, budget, createErrorFor('poddisruptionbudgets:'));
}

function readNumbers(session: Session): PodDisruptionBudget['spec'] | Failure {
  const [min, max] = [session.text('min-available'), session.text('max-unavailable')];
  if (min === '' && max === '') {
    return new Failure('one of min-available or max-unavailable must be specified');
  }
  if (min !== '' && max !== '') {
    return new Failure('min-available and max-unavailable cannot be both specified');
  }
  const given = min || max;
  if (!/^[0-9]+%?$/.test(given)) {
    const flag = min === '' ? 'max-unavailable' : 'min-available';
    return new Failure(`invalid format specified for ${flag}`);
  }
  const value = given.endsWith('%') ? given : Number(given);
  return min === '' ? { maxUnavailable: value } : { minAvailable: value };
}

const operators = { in: 'In', notin: 'NotIn', exists: 'Exists', '!': 'DoesNotExist' } as const;

/** Source: apimachinery meta/v1/helpers.go `ParseToLabelSelector` */
function readSelector(text: string): MetaSelector | Failure {
  const requirements = parseLabelSelector(text);
  if (typeof requirements === 'string') {
    return new Failure(`couldn't parse the selector string "${text}": ${requirements}`);
  }
  const matchLabels: Record<string, string> = {};
  const matchExpressions: NonNullable<MetaSelector['matchExpressions']> = [];
  for (const { key, operator, values } of requirements) {
    if (operator === '=') matchLabels[key] = values[0]!;
    else if (operator === 'gt' || operator === 'lt') {
      return new Failure(`"${operator}" isn't supported in label selectors`);
    } else if (operator === '!=') {
      return new Failure('"!=" is not a valid label selector operator');
    } else {
      const list = values.length > 0 ? { values: [...values] } : {};
      matchExpressions.push({ key, operator: operators[operator], ...list });
    }
  }
  return {
    ...(Object.keys(matchLabels).length > 0 && { matchLabels }),
    ...(matchExpressions.length > 0 && { matchExpressions }),
  };
}
