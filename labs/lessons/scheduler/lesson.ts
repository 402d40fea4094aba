/**
 * The kube-scheduler lab. Pods stay Pending because the scheduler is stopped, no node matches, or
 * no node has room. The checks use the commands typed and whether a scheduler was running when each
 * one ended.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { desiredReplicas, findObject, GET_PODS, podsNamed, succeeded } from '../checks.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import { anyOrder } from '../needs.ts';
import { asSpecified, deploymentSpec, podSpec } from '../specs.ts';
import { keyExists, ensure, manifestMoved } from '../starts.ts';
import { withoutDeployment } from '../api-objects.ts';
import { checkStays, isCordoned } from './cordon.ts';
import { words } from './steps.ts';
import { checkYourTurn, yourTurnStarts } from './your-turn.ts';

const lonely = keyExists('/registry/pods/default/lonely', 'kubectl run lonely --image=nginx');
const placedSpec = podSpec('placed', 'nginx', { 'spec.nodeName': 'worker-1' });
const pickySpec = podSpec('picky', 'nginx', { 'spec.nodeSelector': { disk: 'ssd' } });

export const lesson: Lesson = {
  words,
  seed: 'scheduler-1',
  topology: stackedTopology(1, 2),
  checks: {
    'nobody-looks': checkNobodyLooks,
    'by-hand': checkByHand,
    picky: checkPicky,
    full: checkFull,
    stays: checkStays,
    'your-turn': checkYourTurn,
  },
  needs: anyOrder(words),
  starts: {
    'nobody-looks': [
      asSpecified(podSpec('lonely', 'nginx')),
      ensure((view) => !hasNode(view, 'lonely'), 'kubectl delete pod lonely'),
    ],
    'by-hand': [asSpecified(placedSpec), lonely, manifestMoved('cp-1', 'kube-scheduler')],
    picky: [asSpecified(pickySpec), lonely, manifestMoved('cp-1', 'kube-scheduler')],
    full: [asSpecified(deploymentSpec('big', 'nginx', 5))],
    stays: [
      withoutDeployment('big'),
      asSpecified(deploymentSpec('small', 'nginx', 4)),
      ensure((view) => !isCordoned(view, 'worker-2'), 'kubectl uncordon worker-2'),
    ],
    'your-turn': yourTurnStarts,
  },
};

const CREATE = /kubectl\b.*\b(run\b|apply\b|create\s+(deploy|-f|--filename))/;
const FROM_FILE = /kubectl\b.*\s(-f|--filename)\b/;
/** Matches a request for one CPU or more, such as `cpu=1` or `"cpu": "1000m"`. */
const PROCESSOR = /\bcpu\W+([1-9]\d*(?![\dm])|[1-9]\d{3,}m)/;
/** Captures the node name. */
const NODE_NAME = /\bnodeName\W+([\w.-]+)/;
const SELECTOR = /nodeSelector|affinity/i;
/** Captures the key and the value. */
const LABEL = /kubectl\b.*\blabel\b.*?\b(?:no|nodes?)\b.*?\s([\w./-]+)=([\w.-]*)/;
const DESCRIBE = /kubectl\b.*\b(describe|events?)\b/;

const isGone = (scene: Scene): boolean => podsNamed(scene, 'kube-scheduler').length === 0;

/** Finds the line that sets a field: this command, or an earlier one that wrote it to a file. */
function naming(field: RegExp, commands: readonly CommandRecord[], at: number): string | undefined {
  const { line } = commands[at]!;
  if (field.test(line)) return line;
  if (!FROM_FILE.test(line)) return undefined;
  return commands.slice(0, at).findLast((one) => field.test(one.line))?.line;
}

const names = (...asked: Parameters<typeof naming>): boolean => naming(...asked) !== undefined;

function hasNode(view: LabView, pod: string): boolean {
  return Boolean(findObject(view, `/registry/pods/default/${pod}`)?.spec?.['nodeName']);
}

function checkNobodyLooks(view: LabView): string | undefined {
  const { commands, scene } = view;
  const alone = commands.filter((command) => isGone(command.scene));
  const created = alone.findIndex((command) => succeeded(command, CREATE));
  const isSeen = alone.slice(created).some((command) => succeeded(command, DESCRIBE));
  const pods = alone.flatMap(({ line }) => /\brun\s+(\w[\w.-]*)/.exec(line)?.[1] ?? []);
  if (isGone(scene) && pods.length > 0 && pods.every((pod) => hasNode(view, pod))) {
    const how = `\`kubectl delete pod ${pods.at(-1)}\``;
    return `The pod already has a node. Remove it with ${how} and create it again.`;
  }
  if (created !== -1 && isSeen) return undefined;
  if (!isGone(scene)) return 'The scheduler is still running. Move its manifest out on `cp-1`.';
  return created === -1
    ? 'The scheduler is stopped. Create a pod.'
    : 'The pod is `Pending`. Check its events with `kubectl describe`.';
}

function checkByHand({ commands, scene }: LabView): string | undefined {
  const placed = commands.findLastIndex((command, at) => {
    return succeeded(command, CREATE) && names(NODE_NAME, commands, at) && isGone(command.scene);
  });
  if (placed === -1) {
    return isGone(scene)
      ? 'Create a pod with `nodeName` set.'
      : 'This step needs the scheduler stopped. Move its manifest out on `cp-1`.';
  }
  const named = NODE_NAME.exec(naming(NODE_NAME, commands, placed)!)![1]!;
  if (!scene.machines.some(({ name }) => name === named)) {
    return `There is no node named \`${named}\`. Create a pod on \`worker-1\`.`;
  }
  const since = commands.slice(placed);
  if (!since.some((command) => succeeded(command, GET_PODS))) {
    return 'The pod has a node. Check its status with `kubectl get pods`.';
  }
  const isRunning = [...since.map((one) => one.scene), scene].some(({ machines }) =>
    machines.some(({ name, userPods }) => name === named && userPods !== undefined),
  );
  return isRunning ? undefined : 'The pod isn’t running yet. Check `kubectl get pods`.';
}

function checkPicky({ commands, scene }: LabView): string | undefined {
  if (isGone(scene)) return 'The scheduler is still stopped. Move its manifest back.';
  const selectors = commands.map((one, at) =>
    succeeded(one, CREATE) ? naming(SELECTOR, commands, at) : undefined,
  );
  const asked = selectors.findIndex((selector) => selector !== undefined);
  if (asked === -1) return 'Create a pod with a node selector.';
  const labels = commands.map((one) => (succeeded(one, LABEL) ? LABEL.exec(one.line)! : undefined));
  const labelled = labels.findIndex((label) =>
    selectors.some(
      (selector) => label && selector?.includes(label[1]!) && selector.includes(label[2]!),
    ),
  );
  if (labelled === -1) {
    const other = labels.findLast((label) => label !== undefined);
    return other === undefined
      ? 'No node matches the pod’s selector. Add the label to a worker.'
      : `A node has the label \`${other[1]}=${other[2]}\`, but the pod selects a different one.`;
  }
  const isSeen = commands.slice(Math.max(asked, labelled)).some((one) => succeeded(one, GET_PODS));
  return isSeen ? undefined : 'A node has the label. List the pods.';
}

function checkFull(view: LabView): string | undefined {
  const { commands } = view;
  const isAsking = (command: CommandRecord): boolean =>
    succeeded(command, /kubectl\b.*\b(set\s+resources|apply|create)\b/);
  const filled = commands.findIndex((command, at) => {
    return isAsking(command) && names(PROCESSOR, commands, at);
  });
  if (filled === -1) return 'No replicas request a whole CPU yet.';
  // The chapter deletes `big` after this step, so it's enough that it has existed.
  if (view.history?.('/registry/deployments/default/big').length === 0) {
    return 'There is no Deployment `big`. Create it with five replicas.';
  }
  if ((desiredReplicas(view, 'big') ?? 5) < 5) {
    return 'This step needs five replicas. Run `kubectl scale deployment big --replicas=5`.';
  }
  const isSeen = commands.slice(filled).some((command) => succeeded(command, GET_PODS));
  return isSeen ? undefined : 'The CPU requests are set. List the pods.';
}
