import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Path prefixes, roughly slowest first. They affect only the order, not which set a file is in. */
export const startFirst = [
  'tests/lessons/lessons.',
  'tests/host/records/samples-',
  'tests/lessons/any-state.',
  'tests/incidents/causes-',
  'tests/lessons/chapters.',
  'tests/lessons/reference/failure-matrix.',
  'tests/lessons/troubleshooting/messages.',
  'labs/lessons/',
  'tests/host/record.',
  'tests/transcripts/lab.',
  'tests/fidelity/drills/',
  'tests/simulation/',
];

/**
 * On a fresh clone Vitest starts the largest files first. Our slowest files are short loops over
 * lessons or seeds, so they would start last and leave the other cores idle.
 */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

function rank({ moduleId }: TestSpecification): number {
  const index = startFirst.findIndex((prefix) => moduleId.includes(`/${prefix}`));
  return index === -1 ? startFirst.length : index;
}
