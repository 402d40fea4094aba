import * as fc from 'fast-check';
import '../labs/host/modules/preload.ts';

// A fixed seed, so that a test fails only because the code changed. `npm run test:deep` uses random
// seeds, and prints the seed of any failure.
if (process.env['DEEP'] !== '1') fc.configureGlobal({ seed: 1 });
