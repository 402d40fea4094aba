import type { ServiceAccount, TokenRequest } from '../../../../cluster/api/index.ts';
import { SECOND, type Task } from '../../../../cluster/kernel/index.ts';
import { createErrorFor, metaOf, readName, sendObject } from './object.ts';
import { Failure } from '../../cli/failure.ts';
import { make, parseDuration, printFlags, type Flag } from '../../cli/flags.ts';
import { formatOutput } from '../../printers/output.ts';
import type { Session } from '../../client/session.ts';

/** Source: kubectl pkg/cmd/create/create_serviceaccount.go */
export function* createServiceAccount(session: Session): Task<number | Failure> {
  const name = readName(session, 'create serviceaccount');
  if (name instanceof Failure) return name;
  const metadata = metaOf(session, name);
  const account: ServiceAccount = { apiVersion: 'v1', kind: 'ServiceAccount', metadata };
  const path = `/api/v1/namespaces/${session.namespace}/serviceaccounts`;
  return yield* sendObject(session, path, account, createErrorFor('serviceaccount:'));
}

export const tokenFlags: readonly Flag[] = [
  ...printFlags,
  make.list('audience'),
  make.span('duration', '0s'),
  make.text('bound-object-kind'),
  make.text('bound-object-name'),
  make.text('bound-object-uid'),
];

const boundKinds = ['Node', 'Pod', 'Secret'];

/** Source: kubectl pkg/cmd/create/create_token.go */
export function* createToken(session: Session): Task<number | Failure> {
  const name = readName(session, 'create token');
  if (name instanceof Failure) return name;
  const spec = readRequest(session);
  if (spec instanceof Failure) return spec;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const path = `/api/v1/namespaces/${session.namespace}/serviceaccounts/${name}/token`;
  const [apiVersion, kind] = ['authentication.k8s.io/v1', 'TokenRequest'];
  const body: TokenRequest = { apiVersion, kind, metadata: {}, spec };
  const answer = yield* client.call<TokenRequest>('POST', path, { body });
  if (answer instanceof Failure) return createErrorFor('token:')(answer);
  const shown = formatOutput(session, answer);
  if (shown instanceof Failure) return shown;
  const { process } = session;
  const end = process.streams[1]?.terminal ? '\n' : '';
  yield* process.print(shown ?? `${answer.status?.token ?? ''}${end}`);
  return 0;
}

function readRequest(session: Session): NonNullable<TokenRequest['spec']> | Failure {
  const durationUs = parseDuration(session.text('duration')) ?? 0;
  if (durationUs < 0) return new Failure('--duration must be greater than or equal to 0');
  if (durationUs % SECOND !== 0) {
    return new Failure('--duration cannot be expressed in units less than seconds');
  }
  const audiences = [...session.list('audience')];
  if (audiences.includes('')) return new Failure('--audience must not be an empty string');
  const [kind, name, uid] = ['kind', 'name', 'uid'].map((part) =>
    session.text(`bound-object-${part}`),
  ) as [string, string, string];
  const fault = checkBound(kind, name, uid);
  if (fault !== undefined) return new Failure(fault);
  const boundObjectRef = { kind, apiVersion: 'v1', name, ...(uid !== '' && { uid }) };
  return {
    audiences,
    ...(durationUs > 0 && { expirationSeconds: durationUs / SECOND }),
    ...(kind !== '' && { boundObjectRef }),
  };
}

function checkBound(kind: string, name: string, uid: string): string | undefined {
  if (kind === '') {
    const given = name !== '' ? 'name' : uid !== '' ? 'uid' : undefined;
    if (given === undefined) return undefined;
    return `--bound-object-${given} can only be set if --bound-object-kind is provided`;
  }
  if (!boundKinds.includes(kind)) {
    return `supported --bound-object-kind values are ${boundKinds.join(', ')}`;
  }
  if (name !== '') return undefined;
  return '--bound-object-name is required if --bound-object-kind is provided';
}
