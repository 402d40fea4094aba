import { it } from 'vitest';
import { expectSampleOpens, fullSamples } from './replay-sample.ts';

it.each(fullSamples(1))('the saved lab %s is fully restored', expectSampleOpens);
