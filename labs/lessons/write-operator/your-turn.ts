/* The task: give each Website a Service that it owns, and that comes back when it's deleted. */
import { parseTimestamp, type Endpoints, type Service } from '../../cluster/api/index.ts';
import { readObject, wallSecondsOf } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { findRuns, findStarts, kubectlOn, matches } from '../kit/checks/programs.ts';
import {
  checkOwner,
  findHello,
  isFromProgram,
  predatesEdit,
  START_OPERATOR,
  versionsOf,
} from './websites.ts';

const SERVICE = '/registry/services/specs/default/hello';
const ECHO_PORT = 5678;
const VERSIONS_READ = 20;
/** How long the operator has to recreate a deleted Service, the same limit as in drill.sh. */
const PROMPT_SECONDS = 15;
/** How long `node --watch` may take after a save to restart the operator and reconcile. */
const RESTART_SECONDS = 1;
/** Saving any of these restarts `node --watch operator.ts`. */
const SOURCES = ['operator.ts', 'kube.ts', 'queue.ts', 'website.ts'];
const DELETE = kubectlOn('delete', 'svc|services?');
const DELETE_IT = 'The Service works. Now delete it, and leave the operator running.';
const NO_SERVICE = 'There is no Service `hello` yet. Your operator has to create it.';
const RESTART = '`pkill node; node --watch operator.ts &`';
/** Changing a Website reconciles it, which also recreates the Service without a watch. */
const EDIT = kubectlOn('annotate|edit|label|patch|scale', '(web)?sites?');

export function checkYourTurn(view: LabView): string | undefined {
  const site = findHello(view);
  if (typeof site === 'string') return site;
  const made = versionsOf(view, SERVICE, VERSIONS_READ).filter(isFromProgram);
  const service = readObject<Service>(view, SERVICE);
  if (!service) {
    if (made.length > 0) {
      return 'The Service is gone and hasn’t come back. What would tell your operator?';
    }
    const started = findStarts(view, START_OPERATOR).at(-1);
    return started?.command.includes('node solutions/')
      ? `${NO_SERVICE} A solution is running, not your file: run ${RESTART}.`
      : NO_SERVICE;
  }
  if (!isFromProgram(service)) {
    return 'The Service was made with kubectl. Delete it, and let the operator create it.';
  }
  const problem = checkOwner(service, site) ?? checkRouting(view, service);
  if (problem !== undefined) {
    // The code may be correct by now, but never update a Service that an older version created.
    const leftover =
      ' It’s older than your last edit: delete it to see what your code creates now.';
    return problem + (predatesEdit(view, service) ? leftover : '');
  }
  const isRestored = made.some(({ metadata }) => metadata.uid !== service.metadata.uid);
  return isRestored ? checkRestoredByOperator(view, service) : DELETE_IT;
}

/** A restart reconciles every Website, so it recreates the Service even without a watch. */
function checkRestoredByOperator(view: LabView, { metadata }: Service): string | undefined {
  const last = view.programs.findLast((one) => matches(one, DELETE));
  const sinceUs = last?.startedUs ?? 0;
  if (findStarts(view, START_OPERATOR).some((one) => one.startedUs > sinceUs)) return DELETE_IT;
  const createdS = parseTimestamp(metadata.creationTimestamp) ?? 0;
  const deletedS = last ? wallSecondsOf(last.scene) : createdS;
  if (last && findRuns(view, EDIT).some((one) => one.startedUs > sinceUs)) {
    return 'A change to the Website brought it back. Delete it again, and leave the Website alone.';
  }
  const saves = SOURCES.map((file) => view.modifiedAt?.('workstation', `/root/${file}`) ?? 0);
  // An outside client's deletion has no time, so use the Service's, which is rounded down.
  const latestS = last ? deletedS : createdS - 1;
  if (Math.max(...saves) > latestS - RESTART_SECONDS) {
    return 'The Service is back, but a save restarted your operator. Delete the Service again.';
  }
  return createdS < deletedS + PROMPT_SECONDS ? undefined : DELETE_IT;
}

function checkRouting(view: LabView, service: Service): string | undefined {
  const port = service.spec.ports?.find((one) => one.port === 80);
  if (!port) return 'The Service doesn’t have port 80.';
  if (port.targetPort !== ECHO_PORT) {
    return `The Service forwards to port ${port.targetPort}, but the pods listen on ${ECHO_PORT}.`;
  }
  const endpoints = readObject<Endpoints>(view, '/registry/services/endpoints/default/hello');
  const isBacked = endpoints?.subsets?.some(({ addresses = [] }) => addresses.length > 0);
  return isBacked ? undefined : 'The Service has no ready pods. Check its selector.';
}
