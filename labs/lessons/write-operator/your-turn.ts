/* The task: give each Website a Service that it owns, and that comes back when it's deleted. */
import { parseTimestamp, type Endpoints, type Service } from '../../cluster/api/index.ts';
import { readObject, wallSecondsOf } from '../api-objects.ts';
import type { LabView } from '../lesson.ts';
import { checkOwner, findHello, isFromProgram, predatesEdit, versionsOf } from './websites.ts';

const SERVICE = '/registry/services/specs/default/hello';
const ECHO_PORT = 5678;
const VERSIONS_READ = 20;
/**
 * How long the operator has to recreate a deleted Service, the same limit as in drill.sh. If it
 * takes longer, the cause was probably not a watch but the reader saving a file, which restarts the
 * operator.
 */
const PROMPT_SECONDS = 15;
const DELETE = /kubectl\b.*\sdelete\b.*\b(svc|services?)\b/;
const RESTART = '`pkill node; node --watch operator.ts &`';
export const START_OPERATOR = /\bnode\s+(--watch\s+)?\S+\.ts\b/;

export function checkYourTurn(view: LabView): string | undefined {
  const site = findHello(view);
  if (typeof site === 'string') return site;
  const made = versionsOf(view, SERVICE, VERSIONS_READ).filter(isFromProgram);
  const service = readObject<Service>(view, SERVICE);
  if (!service) {
    if (made.length > 0) {
      return 'The Service is gone and hasn’t come back. What would tell your operator?';
    }
    const started = view.commands.findLast(({ line }) => START_OPERATOR.test(line));
    return started?.line.includes('node solutions/')
      ? `There is no Service \`hello\` yet. A solution is running, not your file: run ${RESTART}.`
      : 'There is no Service `hello` yet.';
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
  // The deletion must come after the operator's last start. A restart reconciles every Website, so
  // it would recreate the Service even if the operator didn't watch Services.
  const last = view.commands.findLast(({ line }) => DELETE.test(line) || START_OPERATOR.test(line));
  const isRestored = made.some(({ metadata }) => metadata.uid !== service.metadata.uid);
  const createdS = parseTimestamp(service.metadata.creationTimestamp) ?? 0;
  const isPrompt =
    !last || (DELETE.test(last.line) && createdS < wallSecondsOf(last.scene) + PROMPT_SECONDS);
  if (isRestored && isPrompt) return undefined;
  return 'The Service works. Now delete it, and leave the operator running.';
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
