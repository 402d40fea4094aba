/* The steps that cause the overload, and trace it to its client. */
import type { Pod } from '../../cluster/api/index.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist, type Task } from '../kit/checklists/index.ts';
import { holds, optional } from '../kit/checklists/tasks.ts';
import type { Check, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_NODES, kubectlOn, ran, requested, wasRun } from '../kit/checks/programs.ts';
import { AGENT, countAgents, findAgent, needAgent, programsSince } from './clients.ts';
import { isUnrestricted } from './containment.ts';

const LIST_ALL = /^GET \/api\/v1\/pods(?!.*fieldSelector)/;
const LIST_ONE_NODE = /^GET .*\/pods\?.*fieldSelector=.*spec\.nodeName/;
const READ_METRICS = /^GET \/metrics\b/;
const READ_STATUS = /kubectl (describe|get .*(yaml|json|apiserver))|crictl .*\binspect\b/;
/** The filter by time in audit.sh isn't the reader's own search. */
const SEARCH = /(jq|grep|awk) (?!-c --arg since )/;
const AUDIT_FILE = /audit\.(log|sh)\b/;
const AUDIT_ENTRY = /auditID|system:serviceaccount:/;

const hasCrash = (view: LabView): boolean =>
  listObjects<Pod>(view, '/registry/pods/kube-system/kube-apiserver-').some(wasOomKilled);

export const listCost: Checklist = {
  tasks: [
    ranOnce((one) => requested(one, LIST_ALL)),
    ranOnce((one) => requested(one, LIST_ONE_NODE)),
  ],
};

export const flood: Checklist = {
  tasks: [
    holds((view) => findAgent(view) !== undefined),
    optional(inFlood((one) => ran(one, GET_NODES))),
    inFlood((one) => requested(one, READ_METRICS)),
  ],
};

export const crash: Checklist = {
  requires: needAgent,
  tasks: [
    {
      ...inFlood(({ output }) => output.includes('OOMKilled'), explainCalm),
      isWaiting: (_, view) => !needAgent(view) && !hasCrash(view),
    },
  ],
  formerGoal: (view) =>
    hasCrash(view) && inFlood((one) => ran(one, READ_STATUS)).check!(view) === undefined,
};

export const audit: Checklist = {
  requires: needAgent,
  tasks: [
    optional(inFlood(({ command }) => AUDIT_FILE.test(command))),
    optional(
      inFlood(
        (one) =>
          ran(one, /(jq|head|tail|cat|less)\b(?! -c --arg| -n 500)/) &&
          one.output.includes('auditID'),
      ),
    ),
    holds(
      (view) =>
        findSearches(view).length > 0 && programsSince(view, findAgent(view)).some(namesAgent),
    ),
  ],
  formerGoal: (view) => findSearches(view).length > 0,
};

export const levels: Checklist = {
  tasks: [
    ranOnce((one) => ran(one, kubectlOn('get|describe', 'flowschemas?'))),
    ranOnce((one) => ran(one, kubectlOn('get|describe', 'prioritylevelconfigurations?'))),
  ],
};

/** A task to run a program once the agent has been installed. */
function inFlood(isMatch: (program: ProgramRun) => boolean, advise?: Check): Task {
  return holds((view) => programsSince(view, findAgent(view)).some(isMatch), advise);
}

/** The entry that the reader is told to look at may happen to be the agent's. */
function namesAgent(program: ProgramRun): boolean {
  const isSearch = ran(program, /(jq|grep|awk|sort|uniq) (?!-c --arg since )/);
  return (
    isSearch &&
    !/^jq( -\w+)* \.$/.test(program.command) &&
    program.output.includes('monitoring:node-agent')
  );
}

function wasOomKilled({ status }: Pod): boolean {
  return (status?.containerStatuses ?? []).some(({ lastState, state }) =>
    [lastState, state].some((one) => one?.terminated?.reason === 'OOMKilled'),
  );
}

function explainCalm(view: LabView): string | undefined {
  if (hasCrash(view)) return undefined;
  if (countAgents(view).fixed > 0) return 'The agent is fixed. Apply `node-agent.yaml` again.';
  if (!isUnrestricted(view, AGENT))
    return 'The agent is already contained. Delete its FlowSchema to see the crash.';
  return wasRun(view, /kubectl describe /)
    ? 'None has reported a crash yet. Wait, then look again.'
    : undefined;
}

function findSearches(view: LabView): ProgramRun[] {
  const since = programsSince(view, findAgent(view));
  const reads = since.filter(({ command }) => AUDIT_FILE.test(command));
  // The search may name the log itself, share a pipeline with what does, or get it on stdin.
  const hasLog = ({ atUs, output, startedUs }: ProgramRun): boolean =>
    reads.some((read) => read.startedUs <= atUs && read.atUs >= startedUs) ||
    AUDIT_ENTRY.test(output);
  return since.filter((one) => ran(one, SEARCH) && hasLog(one));
}
