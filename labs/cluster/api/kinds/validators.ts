/** The validation of kinds that set `isValidatedOnDemand`. This is the module `validators`. */
import type { FieldError } from '../field-error.ts';
import { checkCronJob } from './cron-job-validation.ts';
import { checkCsr } from './csr-validation.ts';
import { checkJob } from './job-validation.ts';

export { toLegacyErrors } from '../legacy-validation.ts';

type Validator = (object: never, old?: never) => FieldError[];

export const validators: Readonly<Record<string, Validator>> = {
  CertificateSigningRequest: checkCsr,
  CronJob: checkCronJob,
  Job: checkJob,
};
