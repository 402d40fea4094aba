// Every flag in labs/cluster/kernel/generations.ts has a saved lab that needs it.
import { describe, expect, it, onTestFinished } from 'vitest';
import { defaultSettings, generations } from '../../../labs/cluster/kernel/index.ts';
import { startingCluster } from '../../../labs/host/records/index.ts';
import { generationOf } from '../../../labs/topology/generations.ts';
import { sampled } from '../../sampling.ts';
import { DATA, flagSamples, type Flag } from './flag-samples.ts';
import { readJson, type Sample } from './sample-files.ts';
import { sampleFiles } from './sample-sets.ts';
import { readSavedLab, replaySavedLab } from './saved-lab.ts';

async function readSampleOf(flag: Flag) {
  const [name, command] = flagSamples[flag];
  const sample = readJson<Sample>(sampleFiles.get(name)!);
  const saved = await readSavedLab(sample);
  const generation = generationOf(startingCluster(saved.lab, saved.seed).topology);
  const at = sample.commands.findIndex(({ line }) => line.includes(command));
  return { saved, generation, at, code: sample.commands[at]?.code };
}

it('every flag names its sample', () => {
  const properties = new Set(generations.flatMap((generation) => Object.keys(generation)));
  expect([...DATA, ...Object.keys(flagSamples)].sort()).toEqual([...properties].sort());
});

const flags = Object.keys(flagSamples) as Flag[];
const replayed = sampled(flags);

describe.each(flags)('the sample for %s', (flag) => {
  it('has its command, on a generation with the old behaviour', async () => {
    const { code, generation } = await readSampleOf(flag);
    expect(code).toBeDefined();
    expect(generation[flag]).not.toBe(defaultSettings[flag]);
  });

  if (!replayed.includes(flag)) return;

  it('ends differently without the flag', async () => {
    const { at, code, generation, saved } = await readSampleOf(flag);
    const old = generation[flag];
    onTestFinished(() => void Object.assign(generation, { [flag]: old }));
    Object.assign(generation, { [flag]: defaultSettings[flag] });
    const { report, session } = await replaySavedLab(saved);
    expect(session.commands[at]?.code).not.toBe(code);
    expect(report.divergence).toBeDefined();
  });
});
