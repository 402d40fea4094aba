import { testSamples } from './replay-sample.ts';
import { fullSetSamples } from './sample-sets.ts';

testSamples(fullSetSamples);
