import { isDnsSubdomain } from '../../../../cluster/api/name-rule.ts';
import type { Service, ServicePort } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { usageFailure } from '../../objects/change.ts';
import type { Command } from '../../cli/command.ts';
import { createErrorFor, metaOf, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

type ServiceType = NonNullable<Service['spec']['type']>;

export const serviceCommands: readonly Command[] = [
  commandFor('ClusterIP', make.text('clusterip')),
  commandFor('ExternalName', make.text('external-name')),
  commandFor('LoadBalancer'),
  commandFor('NodePort', make.count('node-port', '0')),
];

function commandFor(type: ServiceType, ...own: readonly Flag[]): Command {
  const word = type.toLowerCase();
  return {
    name: `create service ${word}`,
    aliases: [`create svc ${word}`],
    flags: [...generatorFlags, make.list('tcp'), ...own],
    run: (session) => createService(session, type),
  };
}

/** Source: kubectl pkg/cmd/create/create_service.go */
function* createService(session: Session, type: ServiceType): Task<number | Failure> {
  const word = type.toLowerCase();
  const [name, ...rest] = session.args;
  if (name === undefined || rest.length > 0) {
    const why = `exactly one NAME is required, got ${session.args.length}`;
    return usageFailure(`create service ${word}`, why);
  }
  const pairs = session.list('tcp').flatMap((words) => words.split(','));
  const externalName = session.text('external-name');
  if (type === 'ExternalName') {
    if (!session.isGiven('external-name')) {
      return new Failure('required flag(s) "external-name" not set');
    }
    if (isDnsSubdomain(externalName).length > 0) {
      return new Failure(`invalid service external name ${externalName}`);
    }
  } else if (pairs.length === 0 && session.text('clusterip') !== 'None') {
    return new Failure('at least one tcp port specifier must be provided');
  }
  const nodePort = Number(session.text('node-port'));
  const ports = pairs.map((pair): ServicePort => {
    const [port = '', target = port] = pair.split(':');
    const targetPort = /^\d+$/.test(target) ? Number(target) : target;
    const shown = pair.replace(':', '-');
    return {
      name: shown,
      port: Number(port),
      protocol: 'TCP',
      targetPort,
      ...(nodePort > 0 && { nodePort }),
    };
  });
  const labels = { app: name };
  const clusterIP = session.text('clusterip');
  const service: Service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { labels, ...metaOf(session, name) },
    spec: {
      ...(ports.length > 0 && { ports }),
      selector: labels,
      type,
      ...(clusterIP !== '' && { clusterIP }),
      ...(externalName !== '' && { externalName }),
    },
    status: { loadBalancer: {} },
  };
  const path = `/api/v1/namespaces/${session.namespace}/services`;
  return yield* sendObject(session, path, service, createErrorFor(`${type} service:`));
}
