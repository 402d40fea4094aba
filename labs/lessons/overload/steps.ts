import { outage } from '../kit/starts/starts.ts';
import {
  briefly,
  condition,
  declareLab,
  exists,
  goal,
  look,
  output,
  ran,
  sent,
  shown,
  typed,
  type Task,
} from '../kit/tasks/index.ts';
import { AGENT, DAEMON_SET, REPORTER } from './clients.ts';
import {
  canCrash,
  collected,
  countedByUser,
  foundOomKill,
  listedEveryPod,
  listedPods,
  readEntry,
  SCRAPE,
  shares,
} from './diagnosis.ts';
import {
  agentFixed,
  checkApplied,
  checkContained,
  checkInstalled,
  checkRollout,
  checkYourTurn,
  sawRejections,
  sawRenewals,
} from './remedies.ts';
import { flooding, hotLoop, installed, notOverloaded, retried, withDefaults } from './starts.ts';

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
const ONE_NODE = /^GET \/api\/v1\/pods\?.*fieldSelector=.*spec\.nodeName(=|%3D)+(worker|cp)-\d/;
const AGAIN = 'If an API server dies during your request, run it again.';
const inApiServer = { view: 'apiserver', highlight: ['kube-apiserver'] } as const;

/** A task's command, which *Solve* repeats until it succeeds. */
const inFlood = (command: string): Pick<Task, 'command' | 'solution'> => ({
  command,
  solution: [retried(command)],
});

export const lab = declareLab({
  id: 'overload',
  title: 'Find and contain a client that overloads the API',
  summary:
    'Crash three API servers with one DaemonSet, trace it in the metrics and the audit log, and ' +
    'contain it.',
  minutes: 40,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'list-cost',
      title: 'Time two lists',
      ...inApiServer,
      view: 'architecture',
      keyView: 'apiserver',
      focus: ['kube-apiserver', 'haproxy'],
      essentialAction: 'fieldSelector',
      tasks: [
        {
          id: 'all',
          ...shown(
            'Time a list of every pod, in one request',
            'time kubectl get --raw /api/v1/pods | wc -c',
          ),
          hint: '`--raw` sends a request to any API path, and `wc -c` counts the bytes.',
          prints: 'real',
          marks: ['real', '0m2.998s'],
          check: listedEveryPod,
        },
        {
          id: 'one-node',
          ...shown('Now ask for one node’s pods', `time ${OWN_NODE} | wc -c`),
          hint: 'The `fieldSelector` parameter narrows the list.',
          prints: 'real',
          marks: ['real', '0m0.005s'],
          isKeyMoment: true,
          check: listedPods(ONE_NODE, 'That doesn’t select a node’s pods by `spec.nodeName`.'),
        },
      ],
      done: 'a list’s cost depends on how much it returns.',
    },
    {
      id: 'flood',
      title: 'Install a monitoring agent',
      ...inApiServer,
      focus: ['kube-apiserver', 'haproxy'],
      starts: [withDefaults(AGENT)],
      essentialAction: 'kubectl apply',
      tasks: [
        {
          id: 'install',
          text: 'Install the agent from `node-agent.yaml`, and watch the diagram.',
          hint: 'Use `kubectl apply -f`.',
          ...typed('kubectl apply -f node-agent.yaml', 20),
          check: exists(DAEMON_SET),
        },
        {
          id: 'nodes',
          text: 'Run `kubectl get nodes` a few times, with `time` in front.',
          hint: `\`real\` is the elapsed time. ${AGAIN}`,
          ...inFlood('time kubectl get nodes'),
          marks: ['real'],
          check: sent('get', 'nodes'),
          isOptional: true,
        },
        {
          id: 'metrics',
          ...shown('Find the lists that took the most time', SLOWEST),
          hint: `\`scrape.sh\` prints a metric from all three servers. ${AGAIN}`,
          prints: 'resource="pods"',
          solution: [retried(`${SLOWEST} | grep pods`)],
          marks: ['resource="pods",scope="cluster"'],
          isKeyMoment: true,
          isSpoiler: true,
          check: output({
            by: SCRAPE,
            what: 'the time spent on lists of pods',
            shows: /^(?=.*LIST).*resource="pods"/m,
          }),
        },
      ],
      done: 'the metrics show what’s expensive, but not who’s asking for it.',
    },
    {
      id: 'crash',
      title: 'See why the API servers restart',
      isDiagramSpoiler: true,
      ...inApiServer,
      focus: ['kube-apiserver', 'haproxy'],
      starts: [withDefaults(AGENT), flooding, outage],
      needs: [condition('`node-agent` flooding the API', canCrash)],
      essentialAction: 'kubectl describe',
      tasks: [
        {
          id: 'reason',
          text: 'Once an API server has crashed, find the reason in its pod’s status.',
          waitSeconds: 30,
          hint: `\`kubectl describe pod\` shows that under \`Last State\`. ${AGAIN}`,
          command: FIND_OOM,
          solution: [retried(`${FIND_OOM} | grep -B1 OOMKilled`)],
          prints: 'OOMKilled',
          marks: ['OOMKilled'],
          isKeyMoment: true,
          check: foundOomKill,
        },
      ],
      done: 'an API server ran out of memory, and its clients had to reconnect.',
    },
    {
      id: 'audit',
      title: 'Identify the client',
      ...inApiServer,
      focus: ['kube-apiserver', 'haproxy'],
      starts: [flooding, outage],
      needs: [exists(DAEMON_SET)],
      essentialAction: 'jq',
      tasks: [
        {
          id: 'collect',
          ...shown('Collect the last minute of all three logs', COLLECT),
          hint: 'The script reads each node’s file over SSH.',
          check: collected,
          isOptional: true,
        },
        {
          id: 'entry',
          ...shown('Look at one entry', 'head -n 1 audit.log | jq .'),
          hint: '`jq` formats JSON, and can pick fields from it.',
          check: readEntry,
          isOptional: true,
        },
        {
          id: 'count',
          text: 'Count the requests with the verb `list`, by user and URL. Who is at the top?',
          hint:
            'With `jq`, select by `.verb`, and print `.user.username` and `.requestURI`. Count ' +
            'with `sort | uniq -c`. If there are none, collect the logs again.',
          command: COUNT,
          prints: 'monitoring:node-agent',
          solution: [retried(`${COUNT} | grep -q node-agent || ! ${COLLECT}`), COUNT],
          marks: ['system:serviceaccount:monitoring:node-agent'],
          isKeyMoment: true,
          check: countedByUser,
        },
      ],
      done: 'the audit log names the user behind each request.',
    },
    {
      id: 'levels',
      edition: 2,
      title: 'Find its priority level',
      ...inApiServer,
      focus: ['kube-apiserver', 'haproxy'],
      starts: [withDefaults(AGENT), flooding, outage],
      essentialAction: 'flowschemas',
      tasks: [
        {
          id: 'schemas',
          text: 'List the FlowSchemas, and find the one for ServiceAccounts in general.',
          hint: `The resource type is \`flowschemas\`. ${AGAIN}`,
          ...inFlood('kubectl get flowschemas'),
          prints: 'service-accounts',
          marks: ['workload-low', '9000'],
          check: look('flowschemas/service-accounts', {
            what: 'that FlowSchema',
            shows: /(?<![\w-])service-accounts|workload-low/,
          }),
        },
        {
          id: 'levels',
          text: 'List the PriorityLevelConfigurations, and compare their shares.',
          hint: `The resource type is \`prioritylevelconfigurations\`. ${AGAIN}`,
          ...inFlood('kubectl get prioritylevelconfigurations'),
          prints: 'workload-low',
          marks: ['workload-low', '100'],
          isKeyMoment: true,
          check: look('prioritylevelconfigurations', shares),
        },
      ],
      done: 'the agent is in the level with the most seats.',
    },
    {
      id: 'contain',
      title: 'Contain the client',
      ...inApiServer,
      focus: ['kube-apiserver', 'haproxy'],
      starts: [withDefaults(AGENT), flooding, outage],
      needs: [exists(DAEMON_SET)],
      essentialAction: 'kubectl apply',
      tasks: [
        {
          id: 'read',
          text: 'Read `contain.yaml`.',
          hint: 'Use `cat`, or the Files pane.',
          command: 'cat contain.yaml',
          marks: ['borrowingLimitPercent: 0', 'matchingPrecedence: 1000', 'serviceAccount:'],
          check: output({
            by: /(cat|less|more|head|tail|grep|yq) .*\.yaml/,
            about: [/contain\.yaml/, 'That’s another file.'],
            what: 'what’s in it',
            shows: /FlowSchema|PriorityLevel/,
          }),
          isOptional: true,
        },
        {
          id: 'apply',
          text: 'Apply it, and wait until all three API servers are ready.',
          hint: `${AGAIN} Lists that are already running can crash each server once more.`,
          command: 'kubectl apply -f contain.yaml',
          waitSeconds: 60,
          solution: [retried('kubectl apply -f contain.yaml'), 'sleep 60'],
          check: [goal(checkApplied), goal(checkContained)],
        },
        {
          id: 'rejected',
          ...shown(
            'See who is rejected',
            'sh scrape.sh apiserver_flowcontrol_rejected_requests_total',
          ),
          hint: 'Read the label `priority_level`.',
          prints: 'restricted',
          marks: ['priority_level="restricted"'],
          check: sawRejections,
          isOptional: true,
        },
        {
          id: 'leases',
          text: 'Check the `renewTime` of the Leases for leader election and heartbeats.',
          hint: 'It’s in each Lease’s `spec`. Compare it with `date`.',
          command: LEASES,
          prints: 'kube-scheduler',
          isKeyMoment: true,
          check: sawRenewals,
        },
      ],
      done: 'the CPUs are still busy, but the agent’s lists can no longer fill the memory.',
    },
    {
      id: 'fix',
      title: 'Fix the client',
      ...inApiServer,
      focus: ['kube-apiserver', 'haproxy'],
      starts: [withDefaults(), installed, notOverloaded],
      needs: [briefly(exists(DAEMON_SET))],
      essentialAction: 'kubectl apply',
      tasks: [
        {
          id: 'logs',
          text: 'Read the last log lines of the DaemonSet `node-agent`, in `monitoring`.',
          hint: '`kubectl logs` accepts `daemonset/NAME`.',
          command: LOGS,
          check: ran({
            by: /kubectl logs /,
            about: [/node-agent/, 'Those aren’t the logs of `node-agent`.'],
          }),
          isOptional: true,
        },
        {
          id: 'roll-out',
          text: 'Roll out `node-agent-fixed.yaml`, which lists only each node’s own pods.',
          hint: 'Apply it, and wait until every agent has been replaced.',
          command: 'kubectl apply -f node-agent-fixed.yaml',
          waitSeconds: 30,
          solution: [
            'kubectl apply -f node-agent-fixed.yaml',
            'kubectl rollout status daemonset node-agent -n monitoring --timeout=2m',
          ],
          marks: ['node-agent configured'],
          isKeyMoment: true,
          check: [agentFixed, goal(checkRollout)],
        },
      ],
      done: 'the agent’s lists are now too small to need a queue.',
    },
    {
      id: 'your-turn',
      title: 'Contain another client',
      isUnguided: true,
      culprit: 'pod-reporter',
      ...inApiServer,
      starts: [withDefaults(REPORTER), notOverloaded, hotLoop],
      essentialAction: 'kubectl apply',
      tasks: [
        {
          id: 'install',
          ...shown(
            'Install the add-on without reading it, and give it a minute',
            'kubectl apply -f addons.yaml > /dev/null',
            20,
          ),
          hint: 'Its load takes a while to show.',
          waitSeconds: 60,
          check: goal(checkInstalled),
          isOptional: true,
        },
        {
          id: 'contain',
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
          check: goal(checkYourTurn),
        },
      ],
      done: 'the add-on still works, and no longer competes with the built-in controllers.',
    },
  ],
});

export const { words } = lab;
