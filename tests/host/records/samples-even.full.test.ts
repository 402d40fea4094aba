import { it } from 'vitest';
import { expectSampleOpens, fullSamples } from './replay-sample.ts';

it.each(fullSamples(0))('the saved lab %s is fully restored', expectSampleOpens);
