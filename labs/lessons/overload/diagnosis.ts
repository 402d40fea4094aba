/* Checks for the steps that cause the overload, and trace it to its client. */
import type { KubeObject, Pod } from '../../cluster/api/index.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import { requested } from '../kit/checks/programs.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  anyOf,
  miss,
  once,
  otherTarget,
  output,
  type Fact,
  type RunCheck,
  type StateCheck,
} from '../kit/tasks/index.ts';
import { AGENT, countAgents, findAgent, programsSince } from './clients.ts';
import { isUnrestricted } from './containment.ts';

export const SCRAPE = /(kubectl|curl) .*\/metrics/;
/** The filter by time in audit.sh isn't the reader's own search. */
const SEARCH = /(jq|grep|awk) (?!-c --arg since )/;
const AUDIT_FILE = /audit\.(log|sh)\b/;

const hasCrash = (view: LabView): boolean =>
  listObjects<Pod>(view, '/registry/pods/kube-system/kube-apiserver-').some(wasOomKilled);

export function listedPods(request: RegExp, otherwise: string): RunCheck {
  return {
    isReadOnly: true,
    judgeRun(program) {
      if (requested(program, request)) return 'done';
      return requested(program, /^GET .*\/pods\b/) ? miss(otherwise) : undefined;
    },
  };
}

const everyPod = listedPods(
  /^GET \/api\/v1\/pods(?!\/|.*Selector)/,
  'That isn’t every pod in the cluster.',
);

/** A paginated list costs only its first page here, so it wouldn't show what the step is about. */
export const listedEveryPod: RunCheck = {
  ...everyPod,
  judgeRun(program, view) {
    const verdict = everyPod.judgeRun(program, view);
    // The watch cache ignores `limit` if any resource version will do.
    const isPage = requested(program, /^GET (?!.*resourceVersion=0\b).*\/pods\?(.*&)?limit=[1-9]/);
    return verdict === 'done' && isPage
      ? otherTarget(
          'That was fast because it set a `limit`, as `kubectl get pods` does, and this lab ' +
            'charges only for the first page. Use `--raw /api/v1/pods` to get them all at once.',
        )
      : verdict;
  },
};

/** The reads of `/metrics` since the object was created. */
export function findScrapes(view: LabView, object: KubeObject | undefined): ProgramRun[] {
  return programsSince(view, object).filter((one) => requested(one, /^GET \/metrics\b/));
}

export function canCrash(view: LabView): boolean {
  if (hasCrash(view)) return true;
  return !!findAgent(view) && countAgents(view).fixed === 0 && isUnrestricted(view, AGENT);
}

const showsOomKill = output({
  by: /kubectl (get|describe) |crictl /,
  what: 'why an API server exited',
  shows: /OOMKilled/,
  tip: 'Describe their pods, in `kube-system`, and read `Last State`.',
});

/** `crictl` can show a crash before the kubelet has reported it. */
export const foundOomKill = anyOf(
  once(hasCrash, 'None has reported a crash yet. Wait, then look again.', showsOomKill),
  showsOomKill,
);

export const collected: StateCheck = {
  judge(view) {
    const log = view.file?.('workstation', '/root/audit.log');
    if (log?.includes('auditID')) return 'done';
    const last = view.programs.at(-1)?.command ?? '';
    const isPrinted = log === undefined && AUDIT_FILE.test(last);
    return isPrinted ? miss('Redirect the script’s output to `audit.log`.') : undefined;
  },
};

export const readEntry = output({
  by: /(jq|head|tail|cat|less|sed|grep)\b(?! -c --arg| -n 500)/,
  what: 'an audit entry',
  shows: /auditID/,
});

/** A whole entry may happen to be the agent's, so it has to come with a count. */
const showsCounts = output({
  by: /(jq|grep|awk|sort|uniq)\b(?! -c --arg since )/,
  what: 'a count of the lists for each user',
  shows: (text) =>
    text.includes('monitoring:node-agent') &&
    !text.includes('auditID') &&
    /^\s*\d+,?\s|[\s:]\d+[,}]?$|"count"/m.test(text),
  tip: 'Count with `sort | uniq -c`. If there are none, collect the logs again.',
});

export const countedByUser: RunCheck = {
  ...showsCounts,
  judgeRun(program, view) {
    const verdict = showsCounts.judgeRun(program, view);
    const verb = verdict && findOtherVerb(view);
    if (!verb) return verdict;
    const why = `That selected the verb \`${verb}\`. Select \`list\` instead.`;
    return verdict === 'done' ? otherTarget(why) : miss(why);
  },
};

/** The verb that the latest line filtered on, unless it selected lists too. */
function findOtherVerb({ latestLine, programs }: LabView): string | undefined {
  const filters = programs
    .filter((one) => one.startedUs >= (latestLine?.atUs ?? 0) && SEARCH.test(one.command))
    .map(({ command }) => command)
    .join('\n');
  return /\blist\b/.test(filters) ? undefined : /verb"?\s*(?:==|:)\s*"(\w+)"/.exec(filters)?.[1];
}

export const shares: Fact = {
  what: 'their shares',
  shows: /nominal ?concurrency ?shares/i,
  field: /nominalConcurrencyShares/,
};

function wasOomKilled({ status }: Pod): boolean {
  return (status?.containerStatuses ?? []).some(({ lastState, state }) =>
    [lastState, state].some((one) => one?.terminated?.reason === 'OOMKilled'),
  );
}
