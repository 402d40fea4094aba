import { allCauses, isSelectedCause, QUICK_CAUSE } from './causes.ts';
import { testCause } from './prove.ts';

allCauses
  .filter((cause) => cause.name === QUICK_CAUSE && isSelectedCause(cause))
  .forEach(testCause);
