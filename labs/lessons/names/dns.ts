/* The steps about cluster DNS. They go by whether a lookup from a pod succeeded. */
import type { ConfigMap } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { findPod, readObject } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import {
  afterFailure,
  deployed,
  exists,
  hasFrozenProxy,
  holds,
  needsObject,
  optional,
  run,
  see,
  stateTask,
  when,
} from '../kit/checklists/tasks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { CHANGE_REPLICAS, failed, matches, ran, requested } from '../kit/checks/programs.ts';

const TOOLS = '/registry/pods/default/tools';
const RESOLVE = /(wget|curl|nslookup|dig|ping) /;
const EXEC_RESOLVE = new RegExp(`kubectl exec .* ${RESOLVE.source}`);
const FETCH_SHOP = /\b(wget|curl)\b.*\bshop\b/;
const LOOK_UP = /\b(nslookup|dig|host)\b/;
const CLUSTER_NAME = /\b(svc|cluster\.local|10\.96\.0\.10|kube-dns)\b/;
const READ_LOG = /kubectl logs .*(kube-dns|coredns)|crictl .*\blogs\b/;
const EDIT_COREFILE = /^(PATCH|PUT) .*configmaps\/coredns/;
const OUTSIDE = /example\.com|kubernetes\.io/;

export const needsTools = needsObject(TOOLS, 'the pod `tools`');

/** Whether a pod used the network, through `kubectl exec` or in a shell inside the pod. */
export function isSentFromPod(program: ProgramRun): boolean {
  return matches(program, program.isInPod ? RESOLVE : EXEC_RESOLVE);
}

const isOnNode = ({ isInPod, machine }: ProgramRun): boolean =>
  !isInPod && machine !== 'workstation';

export const name: Checklist = {
  tasks: [
    deployed('shop', 2),
    exists('/registry/services/specs/default/shop'),
    optional(exists(TOOLS)),
    ranOnce(
      (one) => isSentFromPod(one) && one.code === 0 && FETCH_SHOP.test(one.command),
      ({ programs }) =>
        programs.some(isSentFromPod)
          ? 'The request hasn’t succeeded yet. Are the pods running?'
          : undefined,
    ),
  ],
};

export const outside: Checklist = {
  requires: needsTools,
  tasks: [
    optional(ranOnce((one) => isOnNode(one) && failed(one, FETCH_SHOP))),
    optional(
      ranOnce(
        (one) =>
          one.output.includes('nameserver 10.96.0.10') ||
          (isSentFromPod(one) && /Server:\s+10\.96\.0\.10/.test(one.output)),
      ),
    ),
    ranOnce(
      (one) => isOnNode(one) && ran(one, LOOK_UP) && CLUSTER_NAME.test(one.command),
      ({ programs }) =>
        programs.some((one) => isOnNode(one) && matches(one, LOOK_UP))
          ? 'The lookup failed. Give both the fully qualified name and the DNS server.'
          : undefined,
    ),
  ],
};

export function isLogging(view: LabView): boolean {
  const config = readObject<ConfigMap>(view, '/registry/configmaps/kube-system/coredns');
  return /^\s*log\b/m.test(config?.data?.['Corefile'] ?? '');
}

export const queryLog: Checklist = {
  tasks: [holds(isLogging, adviseCorefile), holds(wasRestartedSinceEdit)],
};

function adviseCorefile({ programs }: LabView): string | undefined {
  return programs.some((one) => requested(one, EDIT_COREFILE))
    ? 'The Corefile has no line with only `log`. CoreDNS won’t start with an unknown word in it.'
    : undefined;
}

function wasRestartedSinceEdit({ programs }: LabView): boolean {
  const edited = programs.findLastIndex((one) => requested(one, EDIT_COREFILE));
  return programs
    .slice(edited)
    .some((one) => requested(one, /^(PATCH .*deployments|DELETE .*pods)\/coredns/));
}

export const questions: Checklist = {
  requires: (view) =>
    isLogging(view)
      ? needsTools(view)
      : 'CoreDNS doesn’t log queries yet. Do the previous step first.',
  tasks: [
    // Accept exit code 1 too: the DNS lookup works, but the lab can't reach external sites.
    { isProgram: (one) => one.code <= 1 && isSentFromPod(one) && OUTSIDE.test(one.command) },
    see(
      READ_LOG,
      OUTSIDE,
      'The log doesn’t have that lookup. Once CoreDNS has restarted, fetch the page again.',
    ),
  ],
};

/** Ignores HTTP requests to external sites, which fail in the lab even when DNS works. */
const isFailedLookup = ({ code, command }: ProgramRun): boolean =>
  code !== 0 && (LOOK_UP.test(command) || !OUTSIDE.test(command));

/** Only the rules on its own node matter to the pod. */
export function isToolsFrozen({ machines }: Scene): boolean {
  return machines.some(
    ({ isProxyFrozen, userPods }) => isProxyFrozen && userPods?.some((one) => one.name === 'tools'),
  );
}

export const stale: Checklist = {
  breaks: /kube-proxy/,
  requires: needsTools,
  tasks: [
    { findMissing: when(isToolsFrozen), advise: adviseNode },
    run(
      CHANGE_REPLICAS,
      when(isToolsFrozen, 'kube-proxy is running on that node again. Freeze it first.'),
    ),
    see(
      isSentFromPod,
      (one) => isFailedLookup(one) && isToolsFrozen(one.scene),
      'That still reached CoreDNS. Try again once all of its old pods are gone.',
    ),
  ],
};

function adviseNode(view: LabView): string | undefined {
  const node = findPod(view, 'tools')?.spec.nodeName;
  return hasFrozenProxy(view.scene)
    ? `That’s another node: \`tools\` is on \`${node}\`. Resume this one.`
    : undefined;
}

export const awake: Checklist = {
  breaks: /kube-proxy/,
  ...afterFailure(isToolsFrozen, 'kube-proxy frozen on the node of `tools`'),
  tasks: [
    stateTask(when((scene) => !isToolsFrozen(scene))),
    see(isSentFromPod, ({ code }) => code === 0, 'Give it a few seconds to sync, and try again.'),
  ],
};
