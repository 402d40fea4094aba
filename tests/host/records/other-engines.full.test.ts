// samples.full.test.ts replays every saved lab on today's engine. These tests run them on the
// frozen builds of earlier releases, and on engines whose timing is disturbed.
import { expect, test } from 'vitest';
import { isSelected } from '../../lessons/selected-lessons.ts';
import { sampled } from '../../sampling.ts';
import { onDisturbedEngine } from './disturbed-engine.ts';
import { expectSampleOpens, labOfSample } from './replay-sample.ts';
import { companionOf, readJson, type Sample } from './sample-files.ts';
import { sampleFiles } from './sample-sets.ts';
import { needsMigration, readSavedLab, runMigration } from './saved-lab.ts';

const names = [...sampleFiles.keys()];
const isWanted = (name: string): boolean => isSelected(labOfSample(name));

const migrated: string[] = [];
for (const [name, file] of sampleFiles) {
  if (needsMigration(await readSavedLab(readJson<Sample>(file)))) migrated.push(name);
}

const frozen = sampled(migrated, {
  // Each build with and without Kubernetes, and a lab that needs the packages that they borrow.
  ci: ['49e033c/quorum', '9da4934/service-ip', 'd78f7ba/quorum', 'b6f1e498/own-scheduler'],
  deep: 10,
});

test.each(frozen.filter(isWanted))('the frozen build migrates %s', async (name) => {
  const file = sampleFiles.get(name)!;
  const saved = await readSavedLab(readJson<Sample>(file));
  expect(await runMigration(saved)).toEqual(readJson(companionOf(file, 'migrations')));
});

const disturbed = sampled(
  names.flatMap((name) => ['a', 'b', 'c'].map((engine) => ({ engine, name }))),
  {
    // Between them, these have each kind of copied value.
    ci: [
      '49e033c/lease-holders b',
      '49e033c/quorum a',
      '49e033c/wish a',
      'aca8c186/quorum a',
      'b6f1e498/container-ids a',
      'b6f1e498/kubeadm-later-token-and-csr a',
    ],
    deep: 50,
    name: ({ engine, name }) => `${name} ${engine}`,
  },
);

test.each(disturbed.filter(({ name }) => isWanted(name)))(
  'the saved lab $name is fully restored on the disturbed engine $engine',
  ({ engine, name }) => onDisturbedEngine(engine, () => expectSampleOpens(name)),
);
