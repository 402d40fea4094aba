import {
  forbiddenField,
  invalid,
  invalidValue,
  required,
  memoizeShared,
  tooLong,
  unsupported,
  type FieldErrorHandler,
  type FieldError,
  type Status,
  sizeOfText,
} from '../../api/index.ts';
import type { ApiRequest } from '../pipeline/request.ts';

/** How unknown and duplicate fields are handled. */
export type FieldValidation = 'Ignore' | 'Warn' | 'Strict';

export interface WriteOptions {
  readonly isDryRun: boolean;
  readonly validation: FieldValidation;
  /** The manager name recorded in `managedFields`. */
  readonly fieldManager: string;
  /** Lets a server-side apply take ownership of conflicting fields. */
  readonly isForced: boolean;
}

/** In bytes. Source: meta/v1/validation `FieldManagerMaxLength` */
const MANAGER_MAX = 128;

const kinds: Readonly<Record<string, string>> = {
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
};

/**
 * Returns a 422 for invalid options, so that a typo in `dryRun` can't cause a real write.
 *
 * Source: apimachinery meta/v1/validation/validation.go; apiserver endpoints/handlers/create.go
 * `fieldValidation`, `managerOrUserAgent`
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
  if (manager !== '') errors.push(...checkManager(manager));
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

/**
 * Returns a callback that rejects, warns about or ignores unknown and duplicate fields, according
 * to `validation`.
 */
export function fieldErrorHandler(
  request: ApiRequest,
  validation: FieldValidation,
): FieldErrorHandler {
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
  const errors = sizeOfText(manager) > MANAGER_MAX ? [tooLong('fieldManager', MANAGER_MAX)] : [];
  for (const [at, character] of [...manager].entries()) {
    if (!/[\p{C}\p{Z}]/u.test(character) || character === ' ') continue;
    const code = character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0');
    const why = `invalid character U+${code} (at position ${at})`;
    errors.push(invalidValue('fieldManager', manager, why));
  }
  return errors;
}

/** Derives the default field manager: `kubectl/v1.36.4 (linux/amd64)` gives `kubectl`. */
const nameOfAgent = memoizeShared(64, (agent) =>
  agent
    .split('/')[0]!
    .replace(/[\p{C}]/gu, '')
    .slice(0, MANAGER_MAX),
);
