import type { Container, Deployment } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { usageFailure } from '../../objects/change.ts';
import { createErrorFor, metaOf, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const deploymentFlags: readonly Flag[] = [
  ...generatorFlags,
  make.list('image'),
  make.count('port', '-1'),
  make.count('replicas', '1', 'r'),
];

/** Source: kubectl pkg/cmd/create/create_deployment.go */
export function* createDeployment(session: Session): Task<number | Failure> {
  const [name, ...command] = session.args;
  const images = session.list('image').flatMap((words) => words.split(','));
  if (images.length === 0) return new Failure('required flag(s) "image" not set');
  if (name === undefined || (command.length > 0 && !session.hasDashes)) {
    const why = `exactly one NAME is required, got ${session.args.length}`;
    return usageFailure('create deployment', why);
  }
  if (images.length > 1 && command.length > 0) {
    return new Failure('cannot specify multiple --image options and command');
  }
  const replicas = Number(session.text('replicas'));
  const port = Number(session.text('port'));
  const containers = images.map((image, at): Container => {
    return {
      image,
      name: containerName(image),
      ...(at === 0 && command.length > 0 && { command: [...command] }),
      ...(at === 0 && port > 0 && { ports: [{ containerPort: port }] }),
      resources: {},
    };
  });
  const labels = { app: name };
  const deployment: Deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { labels, ...metaOf(session, name) },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      strategy: {},
      template: { metadata: { labels }, spec: { containers } },
    },
    status: {},
  };
  const path = `/apis/apps/v1/namespaces/${session.namespace}/deployments`;
  return yield* sendObject(session, path, deployment, createErrorFor('deployment:'));
}

/** Derives the name from the image: `registry.k8s.io/nginx:1.27` → `nginx`. */
function containerName(image: string): string {
  const name = image.split('/').at(-1)!.split(/[:@]/)[0]!;
  return (
    name
      .toLowerCase()
      .replace(/[^a-z0-9-]+/g, '-')
      .replace(/^-+|-+$/g, '') || 'app'
  );
}
