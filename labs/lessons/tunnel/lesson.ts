/**
 * The lab on logs, exec and port-forward. The reader reads a container's log, blocks the kubelet's
 * port, and forwards a local port to a pod. The checks look at which commands succeeded and which
 * failed while the web servers kept running.
 */
import type { Scene } from '../../observers/scene-shape.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { CHANGE_REPLICAS, podsNamed, visitedWorkers, succeeded } from '../checks.ts';
import type { CommandRecord, LabView, Lesson } from '../lesson.ts';
import { anyOrder } from '../needs.ts';
import { asSpecified, deploymentSpec, serviceSpec, keptIfWorking } from '../specs.ts';
import { keyExists } from '../starts.ts';
import { words } from './steps.ts';
import { checkFirewall, KUBELET_PORT } from './your-turn.ts';

const [create = '', expose = ''] = words.steps[2]!.solution as string[];
const deployment = deploymentSpec('shop', 'nginx', 3);
const service = serviceSpec('shop', 80);

export const lesson: Lesson = {
  words,
  seed: 'tunnel-1',
  topology: stackedTopology(1, 2),
  checks: {
    fetch: checkFetch,
    closed: checkClosed,
    forward: checkForward,
    lost: checkLost,
    without: checkWithout,
    'your-turn': checkFirewall,
  },
  needs: anyOrder(words),
  starts: {
    forward: [deployment, service].map(asSpecified),
    lost: [
      keptIfWorking(deployment),
      asSpecified(service),
      keyExists(deployment.key, create),
      keyExists(service.key, expose),
    ],
  },
};

const LOGS = /kubectl\b.*\slogs\b/;
/** The commands that need the API server's connection to a kubelet. */
const LOOK_INSIDE = /kubectl\b.*\s(logs|exec|port-forward)\b/;
const CLOSE = /iptables\b.*\s(-A|-I|--append|--insert)\s.*\bDROP\b/;
const FORWARD = /kubectl\b.*\sport-forward\b/;
const LOCAL_VISIT = /\bcurl\b.*\b(localhost|127\.0\.0\.1):\d+/;
/** The exit code of `kubectl logs -f` after Ctrl-C. */
const INTERRUPTED = 130;

const isRead = (command: CommandRecord): boolean =>
  succeeded(command, LOGS) || (command.code === INTERRUPTED && LOGS.test(command.line));
const isRefused = ({ code, line }: CommandRecord): boolean => {
  return code !== 0 && code !== INTERRUPTED && LOOK_INSIDE.test(line);
};
const isVisit = (command: CommandRecord): boolean =>
  command.code === 0 && visitedWorkers(command).length > 0;

function checkFetch({ commands }: LabView): string | undefined {
  const visit = commands.findIndex(isVisit);
  if (visit === -1) return 'You haven’t sent the web server a request yet. Use `curl`.';
  if (commands.slice(visit).some(isRead)) return undefined;
  return 'Your request is in the log. Read it with `kubectl logs`.';
}

function checkClosed({ commands }: LabView): string | undefined {
  const closing = commands.findIndex((command) => succeeded(command, CLOSE));
  if (closing === -1) return 'Port 10250 is open. Block it on `worker-1` with `iptables`.';
  const since = commands.slice(closing);
  if (!since.some(isVisit)) return 'The port is blocked. Curl the web server on `worker-1`.';
  if (since.some(isRefused)) return undefined;
  return 'The web server responds. Now read its log, and wait until `kubectl` times out.';
}

/** The requests to localhost since the first `kubectl port-forward`. */
function forwardedVisits(commands: readonly CommandRecord[]): readonly CommandRecord[] {
  const first = commands.findIndex(({ line }) => FORWARD.test(line));
  if (first === -1) return [];
  return commands.slice(first).filter(({ line }) => LOCAL_VISIT.test(line));
}

function checkForward({ commands, scene }: LabView): string | undefined {
  if (forwardedVisits(commands).some(({ code }) => code === 0)) return undefined;
  const closed = scene.machines.find(({ closedPorts }) => closedPorts?.includes(KUBELET_PORT));
  if (closed) return `Port ${KUBELET_PORT} of \`${closed.name}\` is still blocked. Open it first.`;
  return commands.some(({ line }) => FORWARD.test(line))
    ? 'Send a request to the forwarded port: `curl http://localhost:8080/`.'
    : 'No port is forwarded yet. Use `kubectl port-forward`.';
}

function checkLost({ commands }: LabView): string | undefined {
  const visits = forwardedVisits(commands);
  const answered = visits.find(({ code }) => code === 0);
  if (!answered) return 'Forward a port to the Service and curl it first.';
  const since = commands.slice(commands.indexOf(answered));
  const deleting = since.findIndex((command) => succeeded(command, CHANGE_REPLICAS));
  if (deleting === -1) return 'The pods haven’t been replaced yet. Delete the `shop` pods.';
  if (forwardedVisits(commands).some((one) => one.code !== 0 && since.indexOf(one) > deleting)) {
    return undefined;
  }
  return 'The pods have been replaced. Curl `localhost:8080` again.';
}

function checkWithout({ commands, scene }: LabView): string | undefined {
  const isGone = (at: Scene): boolean => podsNamed(at, 'kube-apiserver').length === 0;
  const meanwhile = commands.filter((command) => isGone(command.scene));
  if (meanwhile.some(isVisit) && meanwhile.some(isRefused)) return undefined;
  if (!isGone(scene)) return 'The API server is running. Move its manifest on `cp-1`.';
  return meanwhile.some(isVisit)
    ? 'The web server responds. Now try to read its log.'
    : 'The API server is stopped. Curl the web server on `worker-1`.';
}
