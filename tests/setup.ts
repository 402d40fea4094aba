import * as fc from 'fast-check';
import '../labs/host/modules/preload.ts';

// The same inputs every time, so that a change is judged by what it changed. New ones come with
// `npm run test:deep`, which prints the seed of what fails.
if (process.env['DEEP'] !== '1') fc.configureGlobal({ seed: 1 });
