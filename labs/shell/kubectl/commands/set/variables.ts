import type { ConfigMap, EnvVar } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { readAll } from '../../../coreutils/input.ts';
import { Failure, joinFailures } from '../../cli/failure.ts';
import { findObjects } from '../../objects/find-objects.ts';
import type { Session } from '../../client/session.ts';

export interface EnvVarChanges {
  readonly set: ReadonlyMap<string, EnvVar>;
  readonly removed: ReadonlySet<string>;
}

const NAME = '[-._a-zA-Z][-._a-zA-Z0-9]*';
const NAME_RULE =
  "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', " +
  "or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or " +
  `'MyEnvName1', regex used for validation is '${NAME}')`;

/**
 * Parses `-e`, the arguments and `--from`. Each argument is `NAME=value`, `NAME-` to remove a
 * variable, or `-` to read stdin.
 */
export function* readVariables(
  session: Session,
  words: readonly string[],
): Task<EnvVarChanges | Failure> {
  const changes: string[] = [];
  for (const word of [...session.list('env'), ...words]) {
    changes.push(...(word === '-' ? yield* readInput(session) : [word]));
  }
  const given: EnvVar[] = [];
  const removed = new Set<string>();
  for (const change of changes) {
    const [name = '', value] = change.split(/=(.*)/s);
    if (value === undefined) {
      if (!name.endsWith('-')) return new Failure(`unknown environment variable: ${name}`);
      removed.add(name.slice(0, -1));
    } else if (new RegExp(`^${NAME}$`).test(name)) given.push({ name, ...(value && { value }) });
    else return new Failure(`"${name}" is not a valid key name: ${NAME_RULE}`);
  }
  if (given.some(({ name }) => removed.has(name))) {
    return new Failure(
      'can not both modify and remove the same environment variable in the same command',
    );
  }
  const references = session.text('from') === '' ? [] : yield* readReferences(session);
  if (references instanceof Failure) return references;
  const prefix = session.text('prefix');
  const all = [...given, ...references].map((one) => ({ ...one, name: prefix + one.name }));
  return { set: new Map(all.map((one) => [one.name, one])), removed };
}

function* readInput({ process }: Session): Task<string[]> {
  const text = yield* readAll(process.streams[0]!, process);
  return text.split(/#.*|\r?\n/).filter((line) => line.includes('='));
}

/** `--from`: one `valueFrom` reference for each key of a ConfigMap or Secret. */
function* readReferences(session: Session): Task<EnvVar[] | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const chosen = yield* findObjects(session, client, [session.text('from')]);
  if (chosen instanceof Failure) return chosen;
  const wanted = session.list('keys').flatMap((keys) => keys.split(','));
  const references: EnvVar[] = [];
  for (const { object, target } of chosen.found) {
    const field = { ConfigMap: 'configMapKeyRef', Secret: 'secretKeyRef' }[object.kind];
    if (field === undefined) return new Failure('unsupported resource specified in --from');
    for (const key of Object.keys((object as ConfigMap).data ?? {})) {
      if (wanted.length > 0 && !wanted.includes(key)) continue;
      const name = key.replace(/\W/g, '_').toUpperCase();
      if (name !== key) yield* session.process.warn(`Warning: key ${key} transferred to ${name}\n`);
      references.push({ name, valueFrom: { [field]: { key, name: target.name } } });
    }
  }
  return joinFailures(chosen.failures) ?? references;
}
