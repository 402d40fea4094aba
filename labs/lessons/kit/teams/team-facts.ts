import { checkFieldNames } from '../../../topology/check-names.ts';
import * as fields from '../tasks/kinds/facts.ts';

/** A misspelled field would be undefined, and `look` would then accept any look at the object. */
export const facts: typeof fields = new Proxy(
  { ...fields },
  {
    get(known, name) {
      const mistake = checkFieldNames({ [name]: true }, Object.keys(known));
      if (mistake !== undefined) throw new Error(`In \`facts\`, ${mistake}`);
      return Reflect.get(known, name);
    },
  },
);
