// `kubectl certificate approve` and `deny`. Source: kubectl pkg/cmd/certificates/certificates.go
import { csrKind, type CertificateSigningRequest } from '../../../cluster/api/index.ts';
import { resourcePath } from '../../../cluster/client/rest/resource.ts';
import { formatRfc3339, type Task } from '../../../cluster/kernel/index.ts';
import type { Command } from '../cli/command.ts';
import { Failure } from '../cli/failure.ts';
import { fileFlags, make, printFlags } from '../cli/flags.ts';
import type { Client } from '../client/client.ts';
import type { Session } from '../client/session.ts';
import { printChange } from '../objects/change.ts';
import { readManifests } from '../objects/manifest.ts';
import { readTargets } from '../objects/target.ts';
import { fetchObjects } from './get/get.ts';

type Decision = 'Approved' | 'Denied';

const flags = [...printFlags, ...fileFlags, make.bool('force')];

export const certificateCommands: readonly Command[] = [
  { name: 'certificate approve', flags, run: (session) => decideAll(session, 'Approved') },
  { name: 'certificate deny', flags, run: (session) => decideAll(session, 'Denied') },
];

function* decideAll(session: Session, decision: Decision): Task<number | Failure> {
  const { args } = session;
  if (args.length === 0 && session.list('filename').length === 0) {
    return new Failure('one or more CSRs must be specified as <name> or -f <filename>');
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const names = args.map((arg) => (arg.includes('/') ? arg : `${csrKind.plural}/${arg}`));
  const targets =
    args.length > 0 ? yield* readTargets(session, names) : yield* readManifests(session, 'get');
  if (targets instanceof Failure) return targets;
  for (const target of targets) {
    const found = yield* fetchObjects(session, client, target);
    if (found instanceof Failure) return found;
    for (const csr of found) {
      const failure = yield* decide(session, client, csr, decision);
      if (failure) return failure;
      yield* printChange(session, csr, decision.toLowerCase(), 'none');
    }
  }
  return 0;
}

function* decide(
  session: Session,
  client: Client,
  csr: CertificateSigningRequest,
  type: Decision,
): Task<Failure | undefined> {
  if (csr.kind !== csrKind.kind) {
    return new Failure(`can only handle ${csrKind.kind} objects, got ${csr.kind}`);
  }
  const conditions = csr.status?.conditions ?? [];
  if (conditions.some((condition) => condition.type === type)) return undefined;
  const verb = type === 'Approved' ? 'Approve' : 'Deny';
  const now = formatRfc3339(session.process.wallUs);
  const added = {
    type,
    status: 'True',
    reason: `Kubectl${verb}`,
    message: `This CSR was ${type.toLowerCase()} by kubectl certificate ${verb.toLowerCase()}.`,
    lastUpdateTime: now,
    lastTransitionTime: now,
  };
  const body = { ...csr, status: { ...csr.status, conditions: [...conditions, added] } };
  const path = `${resourcePath(csrKind)}/${csr.metadata.name}/approval`;
  const answer = yield* client.call('PUT', path, { body });
  return answer instanceof Failure ? answer : undefined;
}
