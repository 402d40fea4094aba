import { it } from 'vitest';
import { expectSampleOpens, quickSamples, samples } from './replay-sample.ts';

const others = samples.filter((name) => !quickSamples.includes(name));

it.each(others)('the saved lab %s opens whole', expectSampleOpens);
