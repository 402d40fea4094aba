import type { CronJob, Job, JobSpec, ObjectMeta, PodSpec } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { usageFailure } from '../../objects/change.ts';
import { createErrorFor, metaOf, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import { fetchObjects } from '../get/get.ts';
import type { Session } from '../../client/session.ts';
import { readTargets } from '../../objects/target.ts';

export const jobFlags: readonly Flag[] = [...generatorFlags, make.text('image'), make.text('from')];

/** Source: kubectl pkg/cmd/create/create_job.go */
export function* createJob(session: Session): Task<number | Failure> {
  const [name, ...command] = session.args;
  if (name === undefined || (command.length > 0 && !session.hasDashes)) {
    return usageFailure('create job', `exactly one NAME is required, got ${session.args.length}`);
  }
  const [image, from] = [session.text('image'), session.text('from')];
  if ((image === '') === (from === '')) {
    return new Failure('either --image or --from must be specified');
  }
  if (command.length > 0 && from !== '') {
    return new Failure('cannot specify --from and command');
  }
  const draft = image === '' ? yield* copyTemplate(session, from) : ofImage(name, image, command);
  if (draft instanceof Failure) return draft;
  const job: Job = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...metaOf(session, name), ...draft.metadata },
    spec: draft.spec,
    status: {},
  };
  const path = `/apis/batch/v1/namespaces/${session.namespace}/jobs`;
  return yield* sendObject(session, path, job, createErrorFor('job:'));
}

/** A Job without its name and namespace. */
interface Draft {
  readonly metadata?: ObjectMeta;
  readonly spec: JobSpec;
}

function ofImage(
  name: string,
  image: string,
  command: readonly string[],
  restartPolicy: PodSpec['restartPolicy'] = 'Never',
): Draft {
  const words = command.length > 0 && { command: [...command] };
  const containers = [{ name, image, ...words, resources: {} }];
  return { spec: { template: { metadata: {}, spec: { containers, restartPolicy } } } };
}

/** `--from=cronjob/NAME`: copies the CronJob's job template. */
function* copyTemplate(session: Session, from: string): Task<Draft | Failure> {
  const targets = yield* readTargets(session, [from]);
  if (targets instanceof Failure) return targets;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const found = yield* fetchObjects(session, client, targets[0]!);
  if (found instanceof Failure) return found;
  const [source, ...more] = found;
  if (source === undefined || more.length > 0) {
    return new Failure('from must be an existing cronjob');
  }
  if (source.kind !== 'CronJob') return new Failure(`unknown object type *v1.${source.kind}`);
  const { metadata: own = {}, spec } = (source as CronJob).spec.jobTemplate;
  const { name = '', uid = '' } = source.metadata;
  const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name, uid, controller: true };
  const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual', ...own.annotations };
  const labels = own.labels && { labels: own.labels };
  return { metadata: { annotations, ...labels, ownerReferences: [owner] }, spec };
}

export const cronJobFlags: readonly Flag[] = [
  ...generatorFlags,
  make.text('image'),
  make.text('restart'),
  make.text('schedule'),
];

/** Source: kubectl pkg/cmd/create/create_cronjob.go */
export function* createCronJob(session: Session): Task<number | Failure> {
  const [name, ...command] = session.args;
  const missing = ['image', 'schedule'].filter((flag) => !session.isGiven(flag));
  if (missing.length > 0) {
    const flags = missing.map((flag) => JSON.stringify(flag)).join(', ');
    return new Failure(`required flag(s) ${flags} not set`);
  }
  if (name === undefined || (command.length > 0 && !session.hasDashes)) {
    const why = `exactly one NAME is required, got ${session.args.length}`;
    return usageFailure('create cronjob', why);
  }
  const restart = (session.text('restart') || 'OnFailure') as PodSpec['restartPolicy'];
  const { spec } = ofImage(name, session.text('image'), command, restart);
  const cronJob: CronJob = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: metaOf(session, name),
    spec: { schedule: session.text('schedule'), jobTemplate: { metadata: { name }, spec } },
    status: {},
  };
  const path = `/apis/batch/v1/namespaces/${session.namespace}/cronjobs`;
  return yield* sendObject(session, path, cronJob, createErrorFor('cronjob:'));
}
