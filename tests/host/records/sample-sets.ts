import { findSamples } from './sample-files.ts';

export const sampleFiles = findSamples();

/** These run in `npm test`, the others in `npm run test:full`. */
export const quickSamples = ['49e033c/quorum', 'd78f7ba/quorum', 'fc912e0/quorum'];

export const fullSetSamples = [...sampleFiles.keys()].filter(
  (name) => !quickSamples.includes(name),
);
