import type { Pod, Service } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { usageFailure } from '../objects/change.ts';
import { metaOf, sendObject } from './create/object.ts';
import { generatorFlags } from './create/create.ts';
import { Failure } from '../cli/failure.ts';
import { make, type Flag } from '../cli/flags.ts';
import { readPairs } from '../objects/label-pairs.ts';
import { overrideFlags, withOverrides } from '../objects/local-patch.ts';
import { runAttached } from './pods/run-attached.ts';
import { recordFlag, withChangeCause } from '../objects/record.ts';
import type { Session } from '../client/session.ts';

export const runFlags: readonly Flag[] = [
  ...generatorFlags,
  make.text('image'),
  make.text('image-pull-policy'),
  make.text('restart', 'Always'),
  make.text('port'),
  make.text('labels', '', 'l'),
  ...overrideFlags,
  make.bool('privileged'),
  make.list('env'),
  make.list('annotations'),
  make.bool('command'),
  make.bool('stdin', 'i'),
  make.bool('tty', 't'),
  make.bool('attach'),
  make.bool('leave-stdin-open'),
  make.bool('rm'),
  make.bool('expose'),
  make.bool('quiet', 'q'),
  recordFlag,
];

const policies = ['Always', 'OnFailure', 'Never'];

/**
 * `kubectl run`: creates a single pod.
 *
 * With `--expose`, the lab creates the Service before the pod. Real kubectl prints the Service
 * first, but creates the pod first.
 *
 * Source: kubectl pkg/cmd/run/run.go
 */
export function* run(session: Session): Task<number | Failure> {
  const [name, ...words] = session.args;
  const image = session.text('image');
  if (image === '') return new Failure('required flag(s) "image" not set');
  if (name === undefined) return usageFailure('run', 'NAME is required for run');
  if (words.length > 0 && !session.hasDashes && words[0]!.startsWith('-')) {
    return usageFailure('run', `unexpected argument ${words[0]}`);
  }
  const hasInput = session.isOn('stdin');
  if (session.isOn('tty') && !hasInput) {
    return new Failure('-i/--stdin is required for containers with -t/--tty=true');
  }
  const isAttached = session.isGiven('attach') ? session.isOn('attach') : hasInput;
  if (session.isOn('rm') && !isAttached) {
    return new Failure('--rm should only be used for attached containers');
  }
  const restartPolicy = session.text('restart');
  if (!policies.includes(restartPolicy)) {
    return new Failure(`invalid restart policy: ${restartPolicy}`);
  }
  const plain = podOf(session, name, image, words);
  if (plain instanceof Failure) return plain;
  const pod = withOverrides(session, withChangeCause(session, plain));
  if (pod instanceof Failure) return pod;
  const path = `/api/v1/namespaces/${session.namespace}/pods`;
  if (session.isOn('expose')) {
    if (session.text('port') === '') {
      return usageFailure('run', '--port must be set when exposing a service');
    }
    if (isAttached) return new Failure('kubectl run -i --expose is not part of this lab');
    const exposed = yield* sendObject(
      session,
      path.replace(/pods$/, 'services'),
      serviceOf(session, plain),
    );
    if (exposed instanceof Failure) return exposed;
    if (session.text('output') === 'yaml') yield* session.process.print('---\n');
  }
  if (!isAttached) return yield* sendObject(session, path, pod);
  if (session.isGiven('dry-run')) {
    const options = 'attached containers options (--attach, --stdin, or --tty)';
    return new Failure(`--dry-run=[server|client] can't be used with ${options}`);
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const made = yield* client.call<Pod>('POST', path, { body: pod });
  return made instanceof Failure ? made : yield* runAttached(session, client, made);
}

/**
 * Builds the Service that `--expose` creates for the pod.
 *
 * Source: kubectl pkg/generate/versioned/service.go
 */
function serviceOf(session: Session, { metadata, spec }: Pod): Service {
  const port = spec.containers[0]?.ports?.[0]?.containerPort ?? 0;
  const { labels = {}, name = '' } = metadata;
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { ...metaOf(session, name), ...(session.isGiven('labels') && { labels }) },
    spec: { ports: [{ port, protocol: 'TCP', targetPort: port }], selector: labels },
    status: { loadBalancer: {} },
  };
}

function podOf(
  session: Session,
  name: string,
  image: string,
  words: readonly string[],
): Pod | Failure {
  const given = session.text('labels');
  const pairs = given === '' ? undefined : readPairs(given.split(','), 'labels');
  if (pairs instanceof Failure) return pairs;
  const labels = pairs ? Object.fromEntries(pairs.pairs.set) : { run: name };
  const notes = readPairs(session.list('annotations'), 'annotations');
  if (notes instanceof Failure) return notes;
  const annotations = Object.fromEntries(notes.pairs.set);
  const env = session.list('env').map((pair) => pair.split(/=(.*)/s));
  const wrong = env.find(([key = '', value]) => key === '' || value === undefined);
  if (wrong) return new Failure(`invalid env: ${wrong[0]}`);
  const port = session.text('port');
  const policy = session.text('image-pull-policy');
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...(notes.pairs.set.size > 0 && { annotations }),
      labels,
      ...metaOf(session, name),
    },
    spec: {
      containers: [
        {
          image,
          name,
          ...(policy !== '' && { imagePullPolicy: policy as 'Always' }),
          ...(words.length > 0 && { [session.isOn('command') ? 'command' : 'args']: [...words] }),
          ...(env.length > 0 && {
            env: env.map(([key = '', value = '']) => ({ name: key, value })),
          }),
          ...(port !== '' && { ports: [{ containerPort: Number(port) }] }),
          resources: {},
          ...(session.isOn('privileged') && { securityContext: { privileged: true } }),
          ...(session.isOn('stdin') && {
            stdin: true,
            stdinOnce: !session.isOn('leave-stdin-open'),
          }),
          ...(session.isOn('tty') && { tty: true }),
        },
      ],
      dnsPolicy: 'ClusterFirst',
      restartPolicy: session.text('restart') as 'Always',
    },
    status: {},
  };
}
