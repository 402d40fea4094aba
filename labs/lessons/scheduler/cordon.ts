/* The cordon step: create `small` while `worker-1` is cordoned, then see that no pod moves back. */
import { desiredReplicas, findObject, GET_PODS, succeeded } from '../checks.ts';
import type { CommandRecord, LabView } from '../lesson.ts';

const WORKERS = ['worker-1', 'worker-2'];
const REPLICAS = 4;
const CORDON = /kubectl\b[^;&|]*\s(cordon|drain)\b[^;&|]*\bworker-1\b/;
const UNCORDON = /kubectl\b[^;&|]*\suncordon\b/;
const UNCORDON_WORKER_1 = /kubectl\b[^;&|]*\suncordon\b[^;&|]*\bworker-1\b/;
const RESIZE = /kubectl\b[^;&|]*\s(create|scale)\b[^;&|]*\bsmall\b/;
const ADD_PODS = /kubectl\b.*\s(apply|create|edit|patch|replace|restart|scale)\b/;
/** Output formats and selectors that reveal a pod's node. */
const WITH_NODES = /\s(-o|--output)[\s=]*(wide|yaml|json)\b|\bnodeName\b/;
const DESCRIBE = /kubectl\b.*\sdescribe\b.*\b(po|pods?|no|nodes?)\b/;

export function isCordoned(view: LabView, node: string): boolean {
  return findObject(view, `/registry/minions/${node}`)?.spec?.['unschedulable'] === true;
}

export function checkStays(view: LabView): string | undefined {
  const { commands } = view;
  const cordoned = WORKERS.filter((name) => isCordoned(view, name));
  const replicas = desiredReplicas(view, 'small');
  if ((replicas ?? 0) < REPLICAS || !grewWhileCordoned(commands)) {
    return cordoned.length === WORKERS.length
      ? 'Both workers are cordoned, so new pods can’t run. Run `kubectl uncordon worker-2`.'
      : askForPods(replicas, cordoned.includes('worker-1'));
  }
  // Seeing that pods don't move proves nothing while a worker is still cordoned.
  if (cordoned.length > 0) {
    return `A worker is still cordoned. Now run \`kubectl uncordon ${cordoned.join(' ')}\`.`;
  }
  const since = commands.slice(commands.findLastIndex((one) => succeeded(one, UNCORDON)));
  if (since.some(showsNodes)) return undefined;
  return since.some((one) => succeeded(one, GET_PODS))
    ? 'That list doesn’t show the pods’ nodes. Add `-o wide`.'
    : 'The node is uncordoned. Check where the pods are.';
}

function askForPods(replicas: number | undefined, isClosed: boolean): string {
  const run = isClosed ? 'Run' : 'Cordon `worker-1`, then run';
  if (replicas === undefined) {
    return isClosed
      ? 'The node is cordoned. Create the Deployment `small` before you uncordon it.'
      : '`worker-1` isn’t cordoned. Use `kubectl cordon`.';
  }
  if (replicas < REPLICAS) {
    const scale = `kubectl scale deployment small --replicas=${REPLICAS}`;
    return `\`small\` needs four replicas, and has ${replicas}. ${run} \`${scale}\`.`;
  }
  const problem = '`worker-1` wasn’t cordoned when the `small` pods were created.';
  return `${problem} ${run} \`kubectl rollout restart deployment small\`.`;
}

/** True if `small` got its final size, or new pods after that, while `worker-1` was cordoned. */
function grewWhileCordoned(commands: readonly CommandRecord[]): boolean {
  let isClosed = false;
  let hasGrown = false;
  for (const command of commands) {
    if (succeeded(command, CORDON)) isClosed = true;
    if (isClosed && succeeded(command, ADD_PODS)) hasGrown = true;
    else if (succeeded(command, RESIZE)) hasGrown = false;
    if (succeeded(command, UNCORDON_WORKER_1)) isClosed = false;
  }
  return hasGrown;
}

function showsNodes(command: CommandRecord): boolean {
  const isListed = succeeded(command, GET_PODS) && WITH_NODES.test(command.line);
  return isListed || succeeded(command, DESCRIBE);
}
