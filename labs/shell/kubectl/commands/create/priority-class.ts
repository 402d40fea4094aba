import type { PriorityClass } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { createErrorFor, readName, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const priorityClassFlags: readonly Flag[] = [
  ...generatorFlags,
  make.bool('global-default'),
  make.count('value', '0'),
  make.text('description'),
  make.text('preemption-policy', 'PreemptLowerPriority'),
];

/** Source: kubectl pkg/cmd/create/create_priorityclass.go */
export function* createPriorityClass(session: Session): Task<number | Failure> {
  const name = readName(session, 'create priorityclass');
  if (name instanceof Failure) return name;
  const description = session.text('description');
  const priorityClass: PriorityClass = {
    apiVersion: 'scheduling.k8s.io/v1',
    kind: 'PriorityClass',
    metadata: { name },
    value: Number(session.text('value')),
    ...(session.isOn('global-default') && { globalDefault: true }),
    ...(description !== '' && { description }),
    preemptionPolicy: session.text('preemption-policy'),
  };
  const path = '/apis/scheduling.k8s.io/v1/priorityclasses';
  return yield* sendObject(session, path, priorityClass, createErrorFor('priorityclass:'));
}
