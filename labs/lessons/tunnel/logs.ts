/* The checks for reading the log of `web-1`, through the API and on its node. */
import { requested } from '../kit/checks/programs.ts';
import {
  anyOf,
  inPod,
  miss,
  otherTarget,
  output,
  provided,
  ran,
  type RunCheck,
} from '../kit/tasks/index.ts';

const LOGS = /kubectl logs /;
const OTHER_POD = 'That isn’t the log of `web-1`.';
/** The exit code after Ctrl-C. */
const INTERRUPTED = 130;

/** A selector may stand for the pod, so the request counts as well as the command. */
function ofWeb1(check: RunCheck): RunCheck {
  return {
    ...check,
    judgeRun(program, view) {
      const verdict = check.judgeRun(program, view);
      const isOwn = /\bweb-1\b/.test(program.command) || requested(program, /\/web-1\/log/);
      if (verdict === undefined || isOwn) return verdict;
      return (verdict === 'done' ? otherTarget : miss)(OTHER_POD);
    },
  };
}

function readOnNode(what: string, shows: RegExp): RunCheck {
  return provided(
    ({ command }) => (/_(shop-|kube-proxy)/.test(command) ? OTHER_POD : undefined),
    output({
      by: /crictl .*\blogs\b|(cat|tail|head|less|more|grep) .*(\.log|\/var\/log)/,
      on: 'worker-1',
      what,
      shows,
      tip: 'Look for the `nginx` container of `web-1`.',
    }),
  );
}

export const logOnNode = readOnNode(
  'nginx’s log',
  /GET \/|\[notice\]|worker process|docker-entrypoint/,
);

export const requestLogged = anyOf(
  ofWeb1(output({ by: LOGS, what: 'your request', shows: /GET \// })),
  readOnNode('your request', /GET \//),
);

const listsFiles = {
  by: /(ls|find|tree|du|stat)\b/,
  on: 'worker-1',
  what: 'the directory of `web-1`',
  tip: 'List `/var/log/pods`.',
};

export const logDirectory = provided(
  ({ code }) => (code === 0 ? undefined : 'That failed. List `/var/log/pods`.'),
  anyOf(
    output({ ...listsFiles, shows: /default_web-1_/ }),
    provided(
      ({ command }) => (command.includes('default_web-1_') ? undefined : listsFiles.tip),
      output({ ...listsFiles, shows: /nginx|\.log/ }),
    ),
  ),
);

export const logUrl = ofWeb1(
  output({
    by: LOGS,
    what: 'the request’s URL',
    shows: /\/pods\/[\w-]+\/log/,
    tip: 'Add `-v=6`, which prints to stderr.',
  }),
);

export const dateInPod = inPod('pods/web-1', {
  by: /date\b/,
  what: 'run `date`',
  isReadOnly: true,
  judge: ({ program }) => (program.code === 0 ? 'done' : miss('That failed. Read the error.')),
});

const timeout = ran({
  by: /kubectl (logs|exec|port-forward) /,
  about: [LOGS, 'That needs the kubelet too, but try `kubectl logs`.'],
  fails: /timeout/,
  otherwise: 'That worked, so it didn’t use the blocked port.',
});

export const timesOut = ofWeb1({
  ...timeout,
  judgeRun(program, view) {
    const verdict = timeout.judgeRun(program, view);
    if (verdict === undefined || verdict === 'done') return verdict;
    if (program.code === INTERRUPTED) return miss('Wait until `kubectl` gives up by itself.');
    return program.output.includes('connection refused')
      ? miss('That was refused at once. It only times out if the rule’s target is `DROP`.')
      : verdict;
  },
});
