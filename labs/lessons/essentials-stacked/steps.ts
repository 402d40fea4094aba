import { between, hasQuorum, requests, some } from '../../observers/account/facts.ts';
import { findShopLoss, hasShop } from '../kit/essentials/shop.ts';
import { leads as startsAsLeader } from '../kit/starts/starts.ts';
import {
  anyAnswer,
  component,
  declareLab,
  facts,
  leads,
  look,
  once,
  output,
  provided,
  serviceTask,
  type StateCheck,
} from '../kit/tasks/index.ts';
import {
  powerOffTask,
  scaledDuringFailure,
  scaleFails,
  scaleText,
  withFailover,
} from './host-failures.ts';

const API_SERVER = 'kube-apiserver';
const MANAGER = 'kube-controller-manager';
/** Stopping the API server on `cp-1` would cost it the Lease that a later step starts with. */
const STANDBY = 'cp-2';
const GET_LEASE = `kubectl get lease ${MANAGER} -n kube-system`;

const anyNode = { role: 'control-plane' } as const;
const leaseHolder = look(`kube-system:leases/${MANAGER}`, facts.leaseHolder);

/** Points at the instance that the reader chose to stop. */
const stoppedOne = (name: string) => ({
  hint: `Select the red \`${name}\`, then choose “Start ${name}”.`,
  select: `stopped/${name}`,
});

function stoppedAsLeader(next: string): StateCheck {
  const otherwise = `That one was a standby. Start it again, ${next}.`;
  return component(MANAGER, 'stopped', { ...anyNode, was: { isSo: leads(MANAGER), otherwise } });
}

const withStar = stoppedAsLeader('then stop the one with the star');
const withoutStar = stoppedAsLeader('wait for the star to come back, then stop the leader');
/** After the leader is restarted, no controller manager has the star until the Lease expires. */
const leaderStopped: StateCheck = {
  ...withStar,
  judge: (view, since) =>
    (view.scene.machines.some(leads(MANAGER)) ? withStar : withoutStar).judge(view, since),
};

const members = provided(
  ({ code }) => (code === 0 ? undefined : 'That failed. Read the error.'),
  output({
    by: /etcdctl (member list|endpoint (status|health))\b/,
    what: 'all the members',
    // A bare number is the list, piped to `wc -l`.
    shows: (text, { scene }) =>
      text.trim() === '3' ||
      scene.machines
        .filter(({ role }) => role === 'control-plane')
        .every(({ address, name }) => text.includes(name) || text.includes(address)),
  }),
);

export const lab = declareLab({
  id: 'essentials-stacked',
  title: 'Stacked etcd',
  summary: 'See how three control-plane nodes survive one failure, and why not two.',
  minutes: 16,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  findLoss: findShopLoss,
  steps: [
    {
      id: 'api-servers',
      title: 'Stop one of three API servers',
      highlight: [API_SERVER],
      focus: ['kube-apiserver', 'haproxy', 'Deployment/shop'],
      hides: ['tunnel'],
      starts: [hasShop],
      asserts: [
        some('component', { name: API_SERVER, status: 'stopped' }),
        requests('api', 'works'),
      ],
      tasks: [
        {
          id: 'stop',
          ...serviceTask('stop', STANDBY, API_SERVER, 'Stop `kube-apiserver` on any one node.'),
          waitSeconds: 10,
          check: component(API_SERVER, 'stopped', anyNode),
        },
        {
          id: 'request',
          text: 'Check whether `kubectl` still works.',
          isKeyMoment: true,
          hint: 'List the pods, for example.',
          command: 'kubectl get pods',
          waitSeconds: 10,
          marks: [],
          check: anyAnswer,
        },
        {
          id: 'start',
          ...serviceTask('start', STANDBY, API_SERVER, 'Start that API server again.'),
          ...stoppedOne(API_SERVER),
          waitSeconds: 30,
          check: component(API_SERVER, 'running', anyNode),
        },
      ],
      done: 'the load balancer sent your request to another API server.',
    },
    {
      id: 'quorum',
      title: 'List the etcd members',
      highlight: ['etcd'],
      focus: ['kube-apiserver', 'etcd', 'haproxy', 'Deployment/shop'],
      hides: ['tunnel'],
      starts: [hasShop],
      tasks: [
        {
          id: 'members',
          text: 'Count the members, from any control-plane node: `ssh cp-1 etcdctl member list`.',
          hint: 'It prints one line for each member.',
          command: 'ssh cp-1 etcdctl member list',
          marks: ['cp-1', 'cp-2', 'cp-3'],
          isKeyMoment: true,
          printsMatch: /(started.*){3}/s,
          check: members,
        },
      ],
      done: 'this etcd cluster has three members, so its quorum is two.',
    },
    {
      id: 'leader-election',
      title: 'Stop the active controller manager',
      inside: 'controllers',
      highlight: [MANAGER],
      focus: ['kube-apiserver', 'kube-controller-manager', 'haproxy', 'Deployment/shop'],
      hides: ['tunnel'],
      starts: [startsAsLeader('cp-1', MANAGER), hasShop],
      asserts: [
        some('component', { name: MANAGER, status: 'stopped' }),
        some('component', { name: MANAGER, status: 'running', role: 'leader' }),
      ],
      tasks: [
        {
          id: 'holder',
          text: `See who holds the Lease, in the namespace \`kube-system\`: \`${GET_LEASE}\`.`,
          hint: '`HOLDER` starts with the node’s name. `-n` gives the Lease’s namespace.',
          command: GET_LEASE,
          marks: ['cp-1'],
          check: leaseHolder,
        },
        {
          id: 'stop',
          ...serviceTask('stop', 'cp-1', MANAGER, 'Stop the controller manager that has the star.'),
          hint: `Select the \`${MANAGER}\` marked as leader, then choose “Stop ${MANAGER}”.`,
          select: `leader/${MANAGER}`,
          waitSeconds: 10,
          check: leaderStopped,
        },
        {
          id: 'new-holder',
          text: 'When the star has moved, check the Lease again.',
          isKeyMoment: true,
          hint: 'It takes about 15 seconds. The Up arrow brings back earlier commands.',
          command: GET_LEASE,
          waitSeconds: 20,
          solution: ['sleep 20', GET_LEASE],
          marks: ['HOLDER', 'cp-3'],
          printsMatch: /manager +cp-[23]_/,
          check: once(
            ({ scene }) => scene.machines.some(leads(MANAGER)),
            'The Lease hadn’t expired yet. Check it again once the star has moved.',
            leaseHolder,
          ),
        },
        {
          id: 'start',
          ...serviceTask('start', 'cp-1', MANAGER, 'Start the stopped one again.'),
          ...stoppedOne(MANAGER),
          waitSeconds: 20,
          check: component(MANAGER, 'running', anyNode),
        },
      ],
      done: 'a standby took over, and the old leader came back as a standby.',
    },
    {
      id: 'stacked',
      title: 'Lose one node, then two',
      inside: 'etcd',
      highlight: ['cp-3'],
      focus: ['kube-apiserver', 'etcd', 'haproxy', 'Deployment/shop'],
      hides: ['tunnel'],
      isDiagramSpoiler: true,
      starts: [hasShop],
      asserts: [
        between(2, Infinity, 'host', { role: 'control-plane', isOn: false }),
        hasQuorum(false),
        requests('api', 'fails'),
      ],
      tasks: [
        {
          id: 'one-off',
          ...withFailover(
            powerOffTask('control-plane', 1, ['cp-3'], 'Power off one control-plane node.'),
          ),
        },
        {
          id: 'scale',
          ...scaleText(3, 'Try to scale the shop to 3 replicas.'),
          solution: ['kubectl scale deployment shop --replicas=3', 'sleep 5'],
          marks: ['scaled'],
          check: scaledDuringFailure(3),
        },
        {
          id: 'two-off',
          ...powerOffTask('control-plane', 2, ['cp-2'], 'Power off a second control-plane node.'),
          highlight: ['cp-2', 'cp-3'],
        },
        {
          id: 'scale-fails',
          ...scaleText(4, 'Try to scale the shop to 4.'),
          hint: 'This one is meant to fail, which can take over a minute.',
          highlight: ['cp-2', 'cp-3'],
          waitSeconds: 30,
          marks: ['Unable to connect to the server'],
          isKeyMoment: true,
          check: scaleFails(4),
        },
      ],
      done: 'the API survived the loss of one node, but not two.',
    },
  ],
});

export const { words } = lab;
