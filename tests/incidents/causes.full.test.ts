// Every cause, with its evidence and its reference fix. variants.full.test.ts has the other fixes.
import { allCauses, isSelectedCause, QUICK_CAUSE } from './causes.ts';
import { testCause } from './prove.ts';

const causes = allCauses.filter((cause) => cause.name !== QUICK_CAUSE && isSelectedCause(cause));

causes.forEach(testCause);
