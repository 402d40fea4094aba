/* Changes that the API server never stored: client-side dry runs, and rejected writes. */
import type { ProgramRun } from '../../definition/lesson.ts';
import type { TaskCheck } from '../check.ts';
import { apiCallsOf, isWrite } from '../kinds/object-target.ts';

const CLIENT_DRY_RUN = /^kubectl (?:(?! -- ).)* --dry-run=client\b/;
const REJECTIONS: Readonly<Record<number, string>> = {
  403: 'The API server rejected that change as forbidden. The error says why.',
  409: 'The API server rejected that change because of a conflict. The error says with what.',
  422: 'The API server rejected that change as invalid. The error names the field.',
};

/** @param programs those of the latest command line */
export function findClientDryRun(
  { target }: TaskCheck,
  programs: readonly ProgramRun[],
): string | undefined {
  const dryRun = programs.find(({ code, command }) => code === 0 && CLIENT_DRY_RUN.test(command));
  // Its output may have been piped to `kubectl apply`.
  if (!dryRun || programs.flatMap(apiCallsOf).some(isWrite)) return undefined;
  // Other tasks may be about generating a manifest.
  const needsApi = ['api', 'object', 'replicas'].includes(target?.kind ?? '');
  return needsApi || !dryRun.command.includes('--output')
    ? 'With `--dry-run=client`, the change never reaches the API server.'
    : undefined;
}

/** Only the last write counts, because a client may retry after a conflict. */
export function findRejection(programs: readonly ProgramRun[]): string | undefined {
  const writer = programs.findLast((one) => apiCallsOf(one).some(isWrite));
  if (writer === undefined) return undefined;
  if (writer.output.includes('pod updates may not change fields')) {
    return (
      'The API server rejected that change, because most of a pod’s spec is immutable. You have ' +
      'to replace the pod: delete it, and create it again.'
    );
  }
  const { status = 0 } = apiCallsOf(writer).findLast(isWrite)!;
  return status === 409 && writer.output.includes('already exists')
    ? 'The API server rejected that, because an object with that name already exists.'
    : REJECTIONS[status];
}
