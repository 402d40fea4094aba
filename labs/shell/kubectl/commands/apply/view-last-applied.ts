import { decodeJson } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { usageFailure } from '../../objects/change.ts';
import { lastApplied } from '../create/create.ts';
import { Failure, joinFailures } from '../../cli/failure.ts';
import { findObjects } from '../../objects/find-objects.ts';
import { fileFlags, make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { formatYaml } from '../../printers/yaml.ts';

export const viewLastAppliedFlags: readonly Flag[] = [
  ...fileFlags,
  make.text('selector', '', 'l'),
  make.bool('all'),
  make.text('output', 'yaml', 'o'),
];

/**
 * `kubectl apply view-last-applied`: prints the last-applied-configuration annotation.
 *
 * Source: kubectl pkg/cmd/apply/apply_view_last_applied.go
 */
export function* viewLastApplied(session: Session): Task<number | Failure> {
  const output = session.text('output');
  if (output !== 'yaml' && output !== 'json') {
    const why = `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`;
    return usageFailure('apply view-last-applied', why);
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const chosen = yield* findObjects(session, client, session.args);
  if (chosen instanceof Failure) return chosen;
  for (const { object, target } of chosen.found) {
    const text = lastApplied(object);
    if (text === undefined) {
      const what = 'no last-applied-configuration annotation found on resource';
      return new Failure(`${what}: ${target.name}\n`);
    }
    const value = decodeJson(text);
    const shown = output === 'yaml' ? formatYaml(value) : JSON.stringify(value, undefined, 2);
    yield* session.process.print(shown);
  }
  return joinFailures(chosen.failures) ?? 0;
}
