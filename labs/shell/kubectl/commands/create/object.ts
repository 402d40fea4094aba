import type { KubeObject } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { printChange, readDryRun, usageFailure, writeQuery } from '../../objects/change.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';

/** Reads the single NAME argument that most `create` subcommands take. */
export function readName({ args }: Session, command: string): string | Failure {
  if (args.length === 1) return args[0]!;
  return usageFailure(command, `exactly one NAME is required, got ${args.length}`);
}

/** Includes the namespace only if `--namespace` was given. */
export function metaOf(session: Session, name: string): KubeObject['metadata'] {
  return { name, ...(session.isGiven('namespace') && { namespace: session.namespace }) };
}

/**
 * Creates a generated object and prints the result, honouring `--dry-run`.
 *
 * @param explain - rewords an API error for the calling command
 */
export function* sendObject(
  session: Session,
  path: string,
  object: KubeObject,
  explain = (failed: Failure): Failure => failed,
): Task<number | Failure> {
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  if (dryRun === 'client') return yield* printChange(session, object, 'created', dryRun);
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const call = { query: writeQuery(session, dryRun), body: object };
  const made = yield* client.call<KubeObject>('POST', path, call);
  if (made instanceof Failure) return explain(made);
  return yield* printChange(session, made, 'created', dryRun);
}

/** Wraps an error as, for example, `failed to create rolebinding: …`. */
export function createErrorFor(create: string): (failed: Failure) => Failure {
  return ({ text }) => new Failure(`failed to create ${create} ${text}`);
}
