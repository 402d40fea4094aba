import * as fc from 'fast-check';
import { freezeSharedValues } from '../labs/cluster/api/index.ts';
import '../labs/host/modules/preload.ts';

freezeSharedValues();

// A fixed seed, so that a test fails only because the code changed. `npm run test:deep` picks a
// new one for each run.
fc.configureGlobal({ seed: Number(process.env['FUZZ_SEED']) || 1 });
