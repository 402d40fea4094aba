// The learner writes both the schema and the object, so exceeding one of the lab's limits is
// reported as a client error.
import { forbiddenField, type FieldError } from '../../api/index.ts';
import { limitMessage } from '../../kernel/index.ts';

export function decodeWithinLimits<T>(decode: () => T | string): T | string {
  try {
    return decode();
  } catch (error) {
    const message = limitMessage(error);
    if (message === undefined) throw error;
    return message;
  }
}

export function validateWithinLimits(validate: () => FieldError[]): FieldError[] {
  const result = decodeWithinLimits(validate);
  return typeof result === 'string' ? [forbiddenField('<nil>', result)] : result;
}
