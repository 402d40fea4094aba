/*
 * The tests of incidents and diagnoses check their chains on the clusters that they boot anyway.
 * This file has the tickets about a command, which would change the cluster for those tests.
 */
import { expect, test } from 'vitest';
import { symptoms } from '../../../content/practice/symptoms/index.ts';
import { sampled } from '../../sampling.ts';
import { Attempt, codeFor } from '../../incidents/attempt.ts';
import { allCauses } from '../../incidents/causes.ts';
import { expectCauses, expectedCauses } from './expected-causes.ts';
import { explainSymptom, hostOf, isAskedByCommand } from './symptoms.ts';

const causes = allCauses.filter(({ name }) => !name.startsWith('team/'));

test('every cause is listed, and at least 85% of them are found', () => {
  const diagnoses = symptoms.flatMap((symptom) => symptom.causes.map(({ id }) => id));
  const names = [...causes.map(({ name }) => name), ...diagnoses];
  expect([...expectedCauses.keys()].sort()).toEqual(names.sort());
  const found = [...expectedCauses.values()].filter((parts) => parts.length > 0);
  expect(found.length / names.length).toBeGreaterThanOrEqual(0.85);
});

const commands = sampled(
  causes.filter(({ incident }) => isAskedByCommand(incident.id)),
  {
    ci: ['incident/logs-and-exec-fail/kubelet-port-blocked'],
    name: ({ name }) => `incident/${name}`,
  },
);

test.each(commands)(
  'the command in $name leads to its cause',
  async ({ incident, index, name }) => {
    const attempt = await Attempt.open(incident, codeFor(incident, index));
    expectCauses(name, explainSymptom(attempt), hostOf(attempt));
  },
);
