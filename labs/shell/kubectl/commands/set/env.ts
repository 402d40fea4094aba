import type { Container, EnvVar, KubeObject } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import {
  chooseContainers,
  commonFlags,
  containersFlag,
  findDrafts,
  objectFailure,
  sendDrafts,
} from './containers.ts';
import { readVariables, type EnvVarChanges } from './variables.ts';

export const envFlags: readonly Flag[] = [
  ...commonFlags,
  containersFlag,
  make.list('env', 'e'),
  make.text('from'),
  make.list('keys'),
  make.text('prefix'),
  make.bool('list'),
  { ...make.bool('overwrite'), initial: 'true' },
];

/** `kubectl set env deployment/web COLOUR=red OLD-`. Source: set_env.go */
export function* setEnv(session: Session): Task<number | Failure> {
  const { args, process } = session;
  const named = args.filter((word) => !word.includes('=') && !word.endsWith('-'));
  const wrong = checkWords(session, named);
  if (wrong) return wrong;
  const variables = yield* readVariables(session, args.slice(named.length));
  if (variables instanceof Failure) return variables;
  const drafts = yield* findDrafts(session, named);
  if (drafts instanceof Failure) return drafts;
  for (const draft of drafts) {
    const { object, target } = draft;
    const meant = chooseContainers(session, draft);
    if (meant.length === 0) {
      const why = `does not have any containers matching "${session.text('containers')}"`;
      yield* process.warn(`Warning: ${object.kind}/${target.name} ${why}\n`);
    }
    for (const container of meant) {
      const taken = session.isOn('overwrite') ? undefined : checkFree(container, variables);
      if (taken !== undefined) return objectFailure(draft, taken);
      changeEnv(container, variables);
      if (session.isOn('list')) yield* process.print(formatEnv(object, container));
    }
  }
  const failed = 'failed to patch env update to pod template:';
  return session.isOn('list') ? 0 : yield* sendDrafts(session, drafts, 'env updated', { failed });
}

function checkWords(session: Session, named: readonly string[]): Failure | undefined {
  if (named.some((word, at) => word !== session.args[at])) {
    const words = session.args.join(' ');
    return new Failure(`all resources must be specified before environment changes: ${words}`);
  }
  if (session.isOn('list') && session.text('output') !== '') {
    return new Failure('--list and --output may not be specified together');
  }
  if (session.isGiven('keys') && session.text('from') === '') {
    return new Failure(
      'when specifying --keys, a configmap or secret must be provided with --from',
    );
  }
  return undefined;
}

function checkFree({ env = [] }: Container, { set }: EnvVarChanges): string | undefined {
  const old = env.find(({ name, value }) => set.has(name) && set.get(name)!.value !== value);
  return old && `'${old.name}' already has a value (${old.value ?? ''}), and --overwrite is false`;
}

/** Preserves the order of the variables, since a value may refer to earlier ones. */
function changeEnv(container: Container, { removed, set }: EnvVarChanges): void {
  const old = (container.env ?? []).map((one) => [one.name, one] as const);
  const env = [...new Map([...old, ...set]).values()].filter(({ name }) => !removed.has(name));
  if (env.length > 0) container.env = env;
  else delete container.env;
}

function formatEnv({ kind, metadata }: KubeObject, { env = [], name }: Container): string {
  return `# ${kind} ${metadata.name}, container ${name}\n${env.map(formatVariable).join('')}`;
}

function formatVariable({ name, value = '', valueFrom }: EnvVar): string {
  return valueFrom ? `# ${name} from ${formatSource(valueFrom)}\n` : `${name}=${value}\n`;
}

function formatSource(source: NonNullable<EnvVar['valueFrom']>): string {
  const { configMapKeyRef: map, fieldRef, resourceFieldRef = {}, secretKeyRef: secret } = source;
  if (map) return `configmap ${map.name}, key ${map.key}`;
  if (secret) return `secret ${secret.name}, key ${secret.key}`;
  if (fieldRef) return `field path ${fieldRef.fieldPath}`;
  const { containerName, resource } = resourceFieldRef as Record<string, string | undefined>;
  return `resource field ${[containerName, resource].filter(Boolean).join('/')}`;
}
