import { LabDriver } from './lab-driver.ts';
import { withMasks } from './mask.ts';
import { testTranscripts } from './script.ts';

testTranscripts('Lab transcripts', new URL('lab/', import.meta.url), () => {
  const driver = new LabDriver();
  return withMasks((line) => driver.run(line));
});
