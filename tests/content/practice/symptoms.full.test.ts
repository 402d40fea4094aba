import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { compileLab } from '../../../labs/host/markdown/index.ts';
import { parts } from '../../../src/curriculum/parts.ts';
import { formatLab, type Cause, type Symptom } from '../../../content/practice/symptoms/symptom.ts';
import { symptoms } from '../../../content/practice/symptoms/index.ts';
import { sampled } from '../../sampling.ts';
import { read } from '../../markdown/lab-files.ts';
import { explainReport } from '../../observers/why/diagnosis-symptoms.ts';
import { expectCauses } from '../../observers/why/expected-causes.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

/** The reader waits in real time. kubectl retries for 10 seconds when the API is down. */
const COMMAND_SECONDS_MAX = 12;

const cases = symptoms.flatMap((symptom) =>
  symptom.causes.map((cause) => ({ id: cause.id, symptom, cause })),
);

const chapterOf = ({ step }: Cause): string => step.slice(1, step.indexOf('/#'));

function headingIds(chapter: string): string[] {
  const headings = readPageSource(chapter).match(/(?<=^## ).+/gm) ?? [];
  return headings.map((text) =>
    text
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

function expectOnlyCause(lab: LabDriver, symptom: Symptom, cause: Cause, when: string): void {
  const outputs = new Map<string, string>();
  // The cause's own clues go first, so that slow commands don't give them time to appear.
  for (const run of new Set([...cause.clues.map((clue) => clue.run), ...symptom.commands])) {
    const startUs = lab.cluster.kernel.nowUs;
    // The driver adds a line with the command's duration.
    const lines = lab.run(`$ ${run}`).filter((line) => !line.startsWith('… '));
    const seconds = (lab.cluster.kernel.nowUs - startUs) / SECOND;
    expect(seconds, `duration of ${run}, ${when}`).toBeLessThan(COMMAND_SECONDS_MAX);
    outputs.set(run, lines.join('\n'));
  }
  for (const { run, shows } of cause.clues) {
    expect(outputs.get(run), `${run}, ${when}`).toContain(shows);
  }
  const matching = symptom.causes.filter(({ clues }) =>
    clues.every(({ run, shows }) => outputs.get(run)?.includes(shows)),
  );
  expect(
    matching.map(({ id }) => id),
    `causes whose clues all show ${when}`,
  ).toEqual([cause.id]);
}

test('ids are unique', () => {
  const ids = cases.map(({ id }) => id);
  expect(ids).toEqual([...new Set(ids)]);
});

describe.each(cases)('$id', ({ symptom, cause }) => {
  test('has a lab that parses, and offers the commands for its clues', () => {
    const setup = read(formatLab(symptom, cause)).setup.map(({ text }) => text);
    expect(setup).toEqual([...symptom.before, ...cause.inject, ...symptom.after]);
    for (const { run } of cause.clues) expect(symptom.commands).toContain(run);
  });

  test('links to a heading in the same part as the symptom’s other causes', () => {
    expect(headingIds(chapterOf(cause))).toContain(cause.step.split('#')[1]);
    const part = parts.find(({ pages }) => pages.includes(chapterOf(cause)));
    expect(part?.pages).toEqual(expect.arrayContaining(symptom.causes.map(chapterOf)));
  });
});

const ofFirstSymptom = symptoms[0]!.causes.map(({ id }) => id);
const booted = sampled(cases, {
  ci: [...ofFirstSymptom, 'write-admission', 'service-readiness', 'custom-scheduler-rbac'],
  deep: 14,
  name: ({ id }) => id,
});

function openDiagnosis(symptom: Symptom, cause: Cause): LabDriver {
  const lab = new LabDriver();
  lab.openLesson(compileLab(read(formatLab(symptom, cause))));
  return lab;
}

test.for(booted)('$id is the only cause whose clues all show, and Why? finds it', (diagnosis) => {
  const { cause, id, symptom } = diagnosis;
  const lab = openDiagnosis(symptom, cause);
  expectOnlyCause(lab, symptom, cause, 'on arrival');
  expectCauses(id, explainReport(lab, symptom));
});

describe.each(sampled(cases, { deep: 14 }))('$id', ({ cause, id, symptom }) => {
  test('stays the only cause whose clues all show', () => {
    const lab = openDiagnosis(symptom, cause);
    for (const minutes of [5, 10, 15]) {
      lab.run('! wait 300s');
      expectOnlyCause(lab, symptom, cause, `after ${minutes} minutes`);
    }
  });

  test('is where the chain from its report leads, before any command', () => {
    expectCauses(id, explainReport(openDiagnosis(symptom, cause), symptom));
  });
});
