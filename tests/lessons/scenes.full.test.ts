// Like a transcript, the committed scenes are the simulator's output and must stay equal to it.
import { expect, test } from 'vitest';
import { labOfKey, listCommittedKeys } from '../../scripts/generate/scenes/committed-keys.ts';
import { describeChange } from '../../scripts/generate/scenes/describe-change.ts';
import { readText } from '../../src/figures/scenes/hash-file.ts';
import { committedFileOf } from '../../src/figures/scenes/scene-cache.ts';
import { formatScenes } from '../../src/figures/scenes/scene-file.ts';
import { simulate } from '../../src/figures/scenes/scenes.ts';
import { isSelected } from './selected-lessons.ts';

const keys = listCommittedKeys().filter((key) => isSelected(labOfKey(key)));

test.each(keys)('the committed scenes of %s match the simulator', async (key) => {
  const file = committedFileOf(key);
  const change = describeChange(readText(file), formatScenes(await simulate(key)));
  const command = `\`npm run scenes -- ${labOfKey(key)}\`, or \`npm run scenes\` for every lab`;
  const advice = `If you meant to change what the lab does, run ${command}.`;
  expect(change, `${file} is stale. ${advice}`).toBeUndefined();
});
