import { testSamples } from './replay-sample.ts';
import { shardOfSamples } from './sample-sets.ts';

testSamples(shardOfSamples(2));
