import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { ChecklistTask, LessonText } from '../kit/definition/steps.ts';

const OWN_NODE = "kubectl get --raw '/api/v1/pods?fieldSelector=spec.nodeName=worker-1'";
const SLOWEST =
  'sh scrape.sh apiserver_request_duration_seconds_sum | grep LIST | sort -nk3 | tail -n 3';
const FIND_OOM =
  "kubectl describe pods -n kube-system -l component=kube-apiserver | grep -A1 'Last State'";
export const COLLECT = 'sh audit.sh > audit.log';
export const COUNT =
  `jq -r 'select(.verb == "list") | .user.username + " " + .requestURI' audit.log | ` +
  'sort | uniq -c | sort -nr | head -n 5';
const LEASES =
  'kubectl get leases -A -o custom-columns=RENEWED:.spec.renewTime,NAME:.metadata.name';
const LOGS = 'kubectl logs daemonset/node-agent -n monitoring --tail=5';
const AGAIN = 'If an API server dies during your request, run it again.';
const inApiServer = { view: 'apiserver', highlight: ['kube-apiserver'] } as const;

/** During the flood, any request can fail because its API server dies. */
export function retried(command: string): string {
  return `for try in $(seq 20); do ${command} && break; sleep 3; done`;
}

/** A task's command, which *Solve* repeats until it succeeds. */
const inFlood = (command: string): Pick<ChecklistTask, 'command' | 'solution'> => ({
  command,
  solution: [retried(command)],
});

export const words: LessonText = {
  id: 'overload',
  title: 'Find and contain a client that overloads the API',
  summary:
    'Crash three API servers with one DaemonSet, trace it in the metrics and the audit log, and ' +
    'contain it.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'list-cost',
      title: 'Time two lists',
      ...inApiServer,
      tasks: [
        {
          ...shown('Time a list of every pod', 'time kubectl get --raw /api/v1/pods | wc -c'),
          hint: '`--raw` sends a request to any API path, and `wc -c` counts the bytes.',
          prints: 'real',
        },
        {
          ...shown('Now ask for one node’s pods', `time ${OWN_NODE} | wc -c`),
          hint: 'The `fieldSelector` parameter narrows the list.',
          prints: 'real',
        },
      ],
      done: 'a list’s cost depends on how much it returns.',
    }),
    checklistStep({
      id: 'flood',
      title: 'Flood the API',
      ...inApiServer,
      tasks: [
        {
          text: 'Install the agent from `node-agent.yaml`, and watch the diagram.',
          hint: 'Use `kubectl apply -f`.',
          ...typed('kubectl apply -f node-agent.yaml', 20),
        },
        {
          text: 'Time `kubectl get nodes` a few times.',
          hint: `Put \`time\` in front of it. ${AGAIN}`,
          ...inFlood('time kubectl get nodes'),
        },
        {
          ...shown('Find the lists that took the most time', SLOWEST),
          hint: `\`scrape.sh\` prints a metric from all three servers. ${AGAIN}`,
          prints: 'resource="pods"',
          solution: [retried(`${SLOWEST} | grep pods`)],
        },
      ],
      done: 'the metrics show what’s expensive, but not who’s asking for it.',
    }),
    checklistStep({
      id: 'crash',
      title: 'See why the API servers restart',
      ...inApiServer,
      tasks: [
        {
          text: 'Once an API server has crashed, find the reason in its pod’s status.',
          waitSeconds: 30,
          hint: `\`kubectl describe pod\` shows that under \`Last State\`. ${AGAIN}`,
          command: FIND_OOM,
          solution: [retried(`${FIND_OOM} | grep -B1 OOMKilled`)],
          prints: 'OOMKilled',
        },
      ],
      done: 'an API server ran out of memory, and its clients had to reconnect.',
    }),
    checklistStep({
      id: 'audit',
      title: 'Identify the client',
      ...inApiServer,
      tasks: [
        {
          ...shown('Collect the last minute of all three logs', COLLECT),
          hint: 'The script reads each node’s file over SSH.',
        },
        {
          ...shown('Look at one entry', 'head -n 1 audit.log | jq .'),
          hint: '`jq` formats JSON, and can pick fields from it.',
        },
        {
          text: 'Count the requests with the verb `list`, by user and URL. Who is at the top?',
          hint:
            'With `jq`, select by `.verb`, and print `.user.username` and `.requestURI`. Count ' +
            'with `sort | uniq -c`. If there are none, collect the logs again.',
          command: COUNT,
          prints: 'monitoring:node-agent',
          solution: [retried(`${COUNT} | grep -q node-agent || ! ${COLLECT}`), COUNT],
        },
      ],
      done: 'the audit log names the user behind each request.',
    }),
    checklistStep({
      id: 'levels',
      edition: 2,
      title: 'Find its priority level',
      ...inApiServer,
      tasks: [
        {
          text: 'List the FlowSchemas, and find the one for ServiceAccounts in general.',
          hint: `The resource type is \`flowschemas\`. ${AGAIN}`,
          ...inFlood('kubectl get flowschemas'),
          prints: 'service-accounts',
        },
        {
          text: 'List the PriorityLevelConfigurations, and compare their shares.',
          hint: `The resource type is \`prioritylevelconfigurations\`. ${AGAIN}`,
          ...inFlood('kubectl get prioritylevelconfigurations'),
          prints: 'workload-low',
        },
      ],
      done: 'the agent is in the level with the most seats.',
    }),
    checklistStep({
      id: 'contain',
      title: 'Contain the client',
      ...inApiServer,
      tasks: [
        {
          text: 'Read `contain.yaml`.',
          hint: 'Use `cat`, or the Files pane.',
          command: 'cat contain.yaml',
        },
        {
          text: 'Apply it, and wait until all three API servers are ready.',
          hint: `${AGAIN} Lists that are already running can crash each server once more.`,
          command: 'kubectl apply -f contain.yaml',
          waitSeconds: 60,
          solution: [retried('kubectl apply -f contain.yaml'), 'sleep 60'],
        },
        {
          ...shown(
            'See who is rejected',
            'sh scrape.sh apiserver_flowcontrol_rejected_requests_total',
          ),
          hint: 'Read the label `priority_level`.',
          prints: 'restricted',
        },
        {
          text: 'Check the `renewTime` of the Leases for leader election and heartbeats.',
          hint: 'It’s in each Lease’s `spec`. Compare it with `date`.',
          command: LEASES,
          prints: 'kube-scheduler',
        },
      ],
      done: 'the CPUs are still busy, but the agent’s lists can no longer fill the memory.',
    }),
    checklistStep({
      id: 'fix',
      title: 'Fix the client',
      ...inApiServer,
      tasks: [
        {
          text: 'Read the last log lines of the DaemonSet `node-agent`, in `monitoring`.',
          hint: '`kubectl logs` accepts `daemonset/NAME`.',
          command: LOGS,
        },
        {
          text: 'Roll out `node-agent-fixed.yaml`, which lists only each node’s own pods.',
          hint: 'Apply it, and wait until every agent has been replaced.',
          command: 'kubectl apply -f node-agent-fixed.yaml',
          waitSeconds: 30,
          solution: [
            'kubectl apply -f node-agent-fixed.yaml',
            'kubectl rollout status daemonset node-agent -n monitoring --timeout=2m',
          ],
        },
      ],
      done: 'the agent’s lists are now too small to need a queue.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Contain another client',
      isUnguided: true,
      culprit: 'pod-reporter',
      ...inApiServer,
      tasks: [
        {
          ...shown(
            'Install the add-on without reading it, and give it a minute',
            'kubectl apply -f addons.yaml > /dev/null',
            20,
          ),
          hint: 'Its load takes a while to show.',
          waitSeconds: 60,
        },
        {
          text: 'Find the client, and limit it to a few lists at a time. Throttle nobody else.',
          hint: 'Collect the audit logs again. Who lists all the pods now?',
          moreHints: [
            'Copy `contain.yaml`, and edit the copy. Which FlowSchema matches this ' +
              'ServiceAccount today, and what’s its precedence?',
            'In the copy, name the FlowSchema `pod-reporter`, and match the ServiceAccount ' +
              '`pod-reporter` in `kube-system`. Set `matchingPrecedence` below 900, then apply it.',
          ],
          solution: [
            "sed -e 's/node-agent/pod-reporter/' -e 's/monitoring/kube-system/' -e 's/1000/850/' " +
              'contain.yaml > reporter.yaml',
            'kubectl apply -f reporter.yaml',
            'sleep 20',
          ],
        },
      ],
      done: 'the add-on still works, and no longer competes with the built-in controllers.',
    }),
  ],
};
