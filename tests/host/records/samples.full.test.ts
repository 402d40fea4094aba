import { divide, isDeep, sample } from '../../depth.ts';
import { inShard } from '../../shard.ts';
import { testSamples } from './replay-sample.ts';
import { fullSetSamples, isInCi } from './sample-sets.ts';

const drawn = isDeep ? sample('saved labs', fullSetSamples) : [];

testSamples(inShard([...new Set([...drawn, ...divide(fullSetSamples, isInCi)])]), drawn);
