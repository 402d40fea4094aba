/* The comparison on `/external/`: the same failures, in turn, with stacked and external etcd. */
import { exactly, hasQuorum, none, some, type Fact } from '../observers/account/facts.ts';
import type { ComponentName } from '../observers/state/state-shape.ts';
import { allHostsOn, apiFails, apiIsUnsettled, apiMayFail } from './common-facts.ts';
import { listsDeadServer, usesEveryServer } from './common-facts.ts';
import type { Button, Demo, Move, Switch } from './demo.ts';
import type { Figure, FigurePhase } from './figure.ts';
import { componentSwitch, move, powerSwitches } from './switches.ts';

/** A switch that's named after its host would be drawn, and only one cluster can go live. */
function powerSwitch(id: string, host: string): Switch {
  return { ...powerSwitches(host)[0]!, id };
}

/**
 * The kubelet takes a moment to act. The wait isn't shown, so a press never leaves the previous
 * result's sentence beside a component that's stopping.
 */
function stopSwitch(...where: Parameters<typeof componentSwitch>): Switch {
  const [, , machine, unit] = where;
  return { ...componentSwitch(...where), off: [{ kind: 'stop', machine, unit }, 'sleep 1'] };
}

function checkEvery(seconds: number): Button {
  const edit = `sed -i 's/inter [0-9]*s/inter ${seconds}s/' /etc/haproxy/haproxy.cfg`;
  return {
    id: `checks-${seconds}`,
    label: `Health checks every ${seconds} s`,
    press: [`ssh lb "${edit} && systemctl restart haproxy"`],
  };
}

/** A stopped API server drains its watches for a minute, and can't start again before that. */
const waitForExit: Button = { id: 'wait', label: 'Wait for it to exit', press: ['sleep 45'] };

const USUAL_CHECK_S = 2;
const OTHER_CHECKS_S = [1, 5, 10];

/** The figure's menu lists each failure by its label, in two columns. */
const EXPERIMENT: readonly Move[] = [
  move('member-1', 'Stop one etcd member'),
  move('member-2', 'Stop a second member'),
  { uses: ['member-1', 'member-2'], label: 'Start both members' },
  move('node-1', 'Switch off one node'),
  move('node-2', 'Switch off a second node'),
  { uses: ['node-1', 'node-2'], label: 'Restore the power' },
  move('api-1', 'Stop one API server'),
  move('api-2', 'Stop a second API server'),
  { uses: ['api-1', 'api-2'], label: 'Start both API servers' },
  ...OTHER_CHECKS_S.flatMap((seconds) => [
    { uses: [`checks-${seconds}`, 'api-1'], label: `Stop a server, with ${seconds} s checks` },
    {
      uses: [waitForExit.id, 'api-1', `checks-${USUAL_CHECK_S}`],
      label: `Start it, with ${USUAL_CHECK_S} s checks`,
    },
  ]),
  move('load-balancer', 'Switch off the load balancer'),
  move('load-balancer', 'Switch on the load balancer'),
];

/** @param memberHost what the names of the hosts with an etcd member start with */
function declareDemo(id: string, cluster: string, memberHost: string, goal: string): Demo {
  return {
    id,
    goal,
    cluster,
    setup: ['kubectl get nodes'],
    controls: [
      ...[1, 2].flatMap((n) => [
        stopSwitch(`member-${n}`, `etcd member ${n}`, `${memberHost}-${n}`, 'etcd'),
        stopSwitch(`api-${n}`, `API server on cp-${n}`, `cp-${n}`, 'kube-apiserver'),
        powerSwitch(`node-${n}`, `cp-${n}`),
      ]),
      powerSwitch('load-balancer', 'lb'),
      ...[USUAL_CHECK_S, ...OTHER_CHECKS_S].map(checkEvery),
      waitForExit,
    ],
    experiment: EXPERIMENT,
    draws: { type: 'members', traffic: ['api'] },
    monitors: ['api', 'write'],
    strip: 'api',
    phases: [],
  };
}

const stacked = declareDemo('stacked-failures', 'stacked-3-2', 'cp', 'Break stacked etcd');
const external = declareDemo('external-failures', 'external-3-3-2', 'etcd', 'Break external etcd');

const stopped = (count: number, name: ComponentName): Fact =>
  exactly(count, 'component', { name, status: 'stopped' });
const nodesOff = (count: number): Fact =>
  exactly(count, 'host', { role: 'control-plane', isOn: false });
const serving = (count: number): Fact => exactly(count, 'backend', { isUp: true });
const inBoth = (...facts: readonly Fact[]): FigurePhase['asserts'] => [facts, facts];
const everyServerRuns = exactly(3, 'component', { name: 'kube-apiserver', status: 'running' });
const hasLostServer = some('component', { name: 'kube-apiserver', status: ['stopped', 'off'] });

const FAILING_OVER = {
  text: '**Some requests fail** until the load balancer notices that an API server is gone.',
  speed: 3,
};

export const sameFailures: Figure = {
  id: 'same-failures',
  goal: 'Run the same failures against stacked and external etcd',
  panels: [
    { demo: stacked, title: 'Stacked' },
    { demo: external, title: 'External' },
  ],
  phases: [
    {
      asserts: inBoth(apiFails, everyServerRuns, some('host', { name: 'lb', isOn: false })),
      text: '**`kubectl` fails in both**, although every API server runs. Neither topology protects the load balancer.',
    },
    {
      asserts: inBoth(apiFails, stopped(2, 'etcd'), hasQuorum(false), serving(0)),
      text: '**Both APIs are down.** One member of three isn’t a quorum, wherever it runs.',
    },
    {
      asserts: inBoth(apiMayFail, stopped(2, 'etcd'), hasQuorum(false)),
      text: '**etcd has lost its quorum in both**, so every API server starts to fail its health checks.',
      speed: 3,
    },
    {
      // The second member has closed its client port, so cp-2 fails while it's still in use.
      asserts: [
        [apiIsUnsettled, stopped(1, 'etcd'), serving(2), hasQuorum(true)],
        [stopped(1, 'etcd'), hasQuorum(true)],
      ],
      text: '**The second member is shutting down.** It votes until it exits, so both still have a quorum.',
      speed: 2,
    },
    {
      asserts: [[apiIsUnsettled, everyServerRuns], [everyServerRuns]],
      text: '**Some requests fail with stacked etcd**, where each API server depends on the one member beside it.',
      speed: 2,
    },
    {
      asserts: [
        [stopped(1, 'etcd'), serving(2)],
        [stopped(1, 'etcd'), serving(3)],
      ],
      text: '**The stacked cluster has lost an API server too.** With external etcd, all three carry on with the other members.',
      isGoal: true,
    },
    {
      asserts: [
        [apiFails, nodesOff(2), hasQuorum(false)],
        [nodesOff(2), serving(1)],
      ],
      text: '**Only the external cluster’s API survives.** The stacked one lost two etcd members with those nodes.',
    },
    {
      asserts: [
        [apiFails, nodesOff(2), hasQuorum(false)],
        [apiIsUnsettled, nodesOff(2), hasQuorum(true), listsDeadServer],
      ],
      text: '**The stacked cluster has lost its quorum.** The external one hasn’t, but its load balancer still tries cp-2.',
      speed: 2,
    },
    {
      asserts: inBoth(nodesOff(1), serving(2)),
      text: '**Both survive the loss of one node.** The stacked cluster has also lost an etcd member.',
    },
    {
      asserts: inBoth(stopped(2, 'kube-apiserver'), serving(1)),
      text: '**One API server is enough in both.** API servers don’t vote, so they need no quorum.',
    },
    {
      asserts: inBoth(stopped(1, 'kube-apiserver'), serving(2)),
      text: '**Both carry on with two API servers.** The third was dropped after three failed health checks.',
    },
    {
      ...FAILING_OVER,
      asserts: [
        [apiIsUnsettled, hasLostServer],
        [apiMayFail, hasLostServer],
      ],
    },
    { ...FAILING_OVER, asserts: [[hasLostServer], [apiIsUnsettled, hasLostServer]] },
    {
      asserts: inBoth(allHostsOn, usesEveryServer, none('component', { isWorking: false })),
      text: '**Everything works.** Each dot is a request from `kubectl`.',
    },
    {
      asserts: inBoth(apiMayFail),
      text: '**The clusters are recovering.** The load balancer takes an API server back once it passes its health checks.',
      speed: 4,
    },
  ],
};
