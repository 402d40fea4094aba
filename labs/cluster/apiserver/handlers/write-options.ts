import {
  forbiddenField,
  invalid,
  invalidValue,
  required,
  tooLong,
  unsupported,
  type Complain,
  type FieldError,
  type Status,
} from '../../api/index.ts';
import type { ApiRequest } from '../pipeline/request.ts';

/** What becomes of fields that a kind does not have. */
export type FieldValidation = 'Ignore' | 'Warn' | 'Strict';

/** What a create, an update or a patch carries beside the object. */
export interface WriteOptions {
  readonly isDryRun: boolean;
  readonly validation: FieldValidation;
  /** Who writes, as `managedFields` names it. */
  readonly fieldManager: string;
  /** An apply takes over what others have set. */
  readonly isForced: boolean;
}

/** Units: bytes. Source: meta/v1/validation `FieldManagerMaxLength` */
const MANAGER_MAX = 128;

const kinds: Readonly<Record<string, string>> = {
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
};

/**
 * Reads the options of a write.
 *
 * Errors:  422: a rehearsal must not become a write by a slip of the pen
 * Source:  apimachinery meta/v1/validation/validation.go; apiserver endpoints/handlers/create.go
 *          `fieldValidation`, `managerOrUserAgent`
 */
export function readWriteOptions({ head, info, query }: ApiRequest): WriteOptions | Status {
  const dryRun = query.get('dryRun');
  const validation = query.get('fieldValidation') || 'Warn';
  const manager = query.get('fieldManager') ?? '';
  const isForced = query.get('force') === 'true' || query.get('force') === '1';
  const isApply = head.headers['content-type']?.startsWith('application/apply-patch') ?? false;
  const errors: FieldError[] = [];
  if (isApply && manager === '') {
    errors.push(required('fieldManager', 'is required for apply patch'));
  }
  if (info.verb === 'patch' && !isApply && query.has('force')) {
    errors.push(forbiddenField('force', 'may not be specified for non-apply patch'));
  }
  errors.push(...checkManager(manager));
  if (dryRun !== undefined && dryRun !== 'All') {
    errors.push(unsupported('dryRun', dryRun, ['All']));
  }
  if (!['Ignore', 'Warn', 'Strict'].includes(validation)) {
    errors.push(unsupported('fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn']));
  }
  if (errors.length > 0) {
    return invalid({ group: 'meta.k8s.io', kind: kinds[info.verb] ?? '' }, '', errors);
  }
  return {
    isDryRun: dryRun !== undefined,
    validation: validation as FieldValidation,
    fieldManager: manager || nameOfAgent(head.headers['user-agent'] ?? ''),
    isForced,
  };
}

/** Takes what is wrong with a body's fields as the client wants it taken. */
export function complainTo(request: ApiRequest, validation: FieldValidation): Complain {
  return (faults) => {
    if (validation === 'Strict' && faults.length > 0) {
      request.stages?.note(
        'validation',
        'refused',
        faults[0]!.replace(/^./, (c) => c.toUpperCase()),
      );
      return `strict decoding error: ${faults.join(', ')}`;
    }
    if (validation === 'Warn') request.warnings.push(...faults);
    return undefined;
  };
}

function checkManager(manager: string): FieldError[] {
  const errors = manager.length > MANAGER_MAX ? [tooLong('fieldManager', MANAGER_MAX)] : [];
  for (const [at, character] of [...manager].entries()) {
    if (!/[\p{C}\p{Z}]/u.test(character) || character === ' ') continue;
    const code = character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0');
    const why = `invalid character U+${code} (at position ${at})`;
    errors.push(invalidValue('fieldManager', manager, why));
  }
  return errors;
}

/** Shape: `kubectl/v1.36.4 (linux/amd64)` → `kubectl` */
function nameOfAgent(agent: string): string {
  return agent
    .split('/')[0]!
    .replace(/[\p{C}]/gu, '')
    .slice(0, MANAGER_MAX);
}
