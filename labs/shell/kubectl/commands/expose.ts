import type { KubeObject, PodTemplate, Service, ServicePort } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { printChange, readDryRun, usageFailure, writeQuery } from '../objects/change.ts';
import { generatorFlags } from './create/create.ts';
import { Failure } from '../cli/failure.ts';
import { fileFlags, make, type Flag } from '../cli/flags.ts';
import { fetchObjects } from './get/get.ts';
import { overrideFlags, withOverrides } from '../objects/local-patch.ts';
import { readManifests } from '../objects/manifest.ts';
import { recordFlag, withChangeCause } from '../objects/record.ts';
import type { Session } from '../client/session.ts';
import { readTargets } from '../objects/target.ts';

export const exposeFlags: readonly Flag[] = [
  ...generatorFlags,
  ...fileFlags,
  ...overrideFlags,
  make.text('selector'),
  make.text('external-ip'),
  make.text('load-balancer-ip'),
  make.text('port'),
  make.text('target-port'),
  make.text('protocol'),
  make.text('name'),
  make.text('type', 'ClusterIP'),
  make.text('cluster-ip'),
  make.text('session-affinity'),
  make.text('labels', '', 'l'),
  recordFlag,
];

const NO_PORT =
  "couldn't find port via --port flag or introspection\n" +
  "See 'kubectl expose -h' for help and examples";

/**
 * `kubectl expose`: creates a Service for an existing object.
 *
 * Source: kubectl pkg/cmd/expose/expose.go
 */
export function* expose(session: Session): Task<number | Failure> {
  if (session.args.length + session.list('filename').length === 0) {
    return usageFailure(
      'expose',
      'You must provide one or more resources by argument or filename.',
    );
  }
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  // Here `--selector` sets the Service's selector. It doesn't filter the objects to expose.
  const chooser = session.without('selector');
  const targets = yield* session.args.length > 0
    ? readTargets(chooser, session.args)
    : readManifests(chooser, 'get');
  if (targets instanceof Failure) return targets;
  for (const target of targets) {
    const found = yield* fetchObjects(chooser, client, target);
    if (found instanceof Failure) return found;
    for (const object of found) {
      const plain = serviceFor(session, object);
      if (plain instanceof Failure) return plain;
      const service = withOverrides(session, withChangeCause(session, plain));
      if (service instanceof Failure) return service;
      if (dryRun === 'client') {
        yield* printChange(session, service, 'exposed', dryRun);
        continue;
      }
      const path = `/api/v1/namespaces/${object.metadata.namespace}/services`;
      const call = { query: writeQuery(session, dryRun), body: service };
      const made = yield* client.call<KubeObject>('POST', path, call);
      if (made instanceof Failure) return made;
      yield* printChange(session, made, 'exposed', dryRun);
    }
  }
  return 0;
}

function serviceFor(session: Session, object: KubeObject): Service | Failure {
  const { kind, metadata } = object;
  if (kind === 'StatefulSet') return new Failure('cannot expose a StatefulSet.apps');
  const spec = (object.spec ?? {}) as {
    selector?: { matchLabels?: Record<string, string> } & Record<string, unknown>;
    template?: PodTemplate;
    containers?: { ports?: { containerPort: number }[] }[];
  };
  const inherited =
    kind === 'Pod'
      ? metadata.labels
      : kind === 'Service' || kind === 'ReplicationController'
        ? (spec.selector as Record<string, string> | undefined)
        : spec.selector?.matchLabels;
  const selector = parseLabels(session.text('selector')) ?? inherited;
  if (selector instanceof Failure) return selector;
  const labels = parseLabels(session.text('labels')) ?? metadata.labels;
  if (labels instanceof Failure) return labels;
  if (!selector || Object.keys(selector).length === 0) {
    return new Failure(
      `couldn't retrieve selectors via --selector flag or introspection: ${kind} has none`,
    );
  }
  const containers = spec.template?.spec.containers ?? spec.containers ?? [];
  const own = containers.flatMap(({ ports = [] }) =>
    ports.map(({ containerPort }) => containerPort),
  );
  const given = session.text('port');
  const numbers = given === '' ? own : given.split(',').map(Number);
  if (numbers.length === 0) return new Failure(NO_PORT);
  const target = session.text('target-port');
  const protocol = session.text('protocol') || 'TCP';
  const ports = numbers.map((port, at): ServicePort => {
    const targetPort = target === '' ? port : /^\d+$/.test(target) ? Number(target) : target;
    return { ...(numbers.length > 1 && { name: `port-${at + 1}` }), port, protocol, targetPort };
  });
  const type = session.text('type') as NonNullable<Service['spec']['type']>;
  const clusterIP = session.text('cluster-ip');
  const externalIP = session.text('external-ip');
  const loadBalancerIP = type === 'LoadBalancer' ? session.text('load-balancer-ip') : '';
  const affinity = session.text('session-affinity');
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: {
      name: session.text('name') || metadata.name!,
      namespace: metadata.namespace!,
      ...(labels && { labels }),
    },
    spec: {
      ports,
      selector,
      ...(session.isGiven('type') && { type }),
      ...(clusterIP !== '' && { clusterIP }),
      ...(externalIP !== '' && { externalIPs: [externalIP] }),
      ...(loadBalancerIP !== '' && { loadBalancerIP }),
      ...(affinity !== '' && { sessionAffinity: affinity as 'ClientIP' }),
    },
    status: { loadBalancer: {} },
  };
}

/** Parses `app=web,tier=front`. Returns undefined for an empty string. */
function parseLabels(text: string): Record<string, string> | Failure | undefined {
  if (text === '') return undefined;
  const pairs = text.split(',').map((pair) => pair.split('='));
  const wrong = pairs.find((pair) => pair.length !== 2);
  if (wrong) return new Failure(`unexpected label spec: ${wrong.join('=')}`);
  return Object.fromEntries(pairs as [string, string][]);
}
