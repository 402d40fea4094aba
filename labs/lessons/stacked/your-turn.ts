/** The task of rejoining a removed etcd member, which is recognized by its new ID. */
import { controlPlane, findLoss, podsNamed } from '../kit/checks/checks.ts';
import { isNodeReady } from '../kit/checks/node-status.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { findJoinObstacle } from '../kit/checks/rejoin.ts';
import { off } from '../kit/starts/starts.ts';
import { goal, type Step } from '../kit/tasks/index.ts';
import { noFourthVoter } from './nodes.ts';

/** The original members' IDs. They are fixed, as etcd derives them from the peer URLs and token. */
const FOUNDING_MEMBERS = ['6cbdd801d2c800d9', '74538ef5dc383e39', 'fba3f9d21c819624'];

export const yourTurn: Step = {
  id: 'your-turn',
  edition: 3,
  title: 'Rejoin the repaired node',
  isUnguided: true,
  highlight: ['cp-3'],
  starts: [noFourthVoter, off('cp-3')],
  needs: [],
  breaks: /^cp-3/,
  essentialAction: 'rm -rf',
  tasks: [
    {
      id: 'rejoin',
      text: 'Get back to three healthy etcd members out of three, with every node `Ready`.',
      hint: 'Compare `etcdctl member list` with the hosts that you have, and read etcd’s log.',
      moreHints: [
        'Replace the member `cp-4` with one for `cp-3`, at `https://10.0.0.23:2380`.',
        'On `cp-3`, move `etcd.yaml` out, delete `/var/lib/etcd/member`, set ' +
          '`--initial-cluster-state=existing`, move the manifest back and restart the kubelet.',
      ],
      solution: [
        "for id in $(ssh cp-1 etcdctl member list | grep -v 'cp-[12]' | cut -d, -f1); do ssh " +
          'cp-1 etcdctl member remove $id; done',
        { kind: 'power-on', machine: 'cp-3' },
        'until ssh cp-3 true; do sleep 5; done',
        "ssh cp-3 'mv /etc/kubernetes/manifests/etcd.yaml /root/; sleep 10; rm -rf " +
          "/var/lib/etcd/member'",
        'ssh cp-1 etcdctl member add cp-3 --peer-urls=https://10.0.0.23:2380',
        "ssh cp-3 'sed -i s/cluster-state=new/cluster-state=existing/ etcd.yaml; " +
          "mv etcd.yaml /etc/kubernetes/manifests/; systemctl restart kubelet'",
        'sleep 60; kubectl get nodes',
      ],
      check: goal(checkRejoined),
    },
  ],
  done: '`cp-3` joined as a new member, so the cluster can survive a failure again.',
};

function checkRejoined(view: LabView): string | undefined {
  const { scene } = view;
  const dark = controlPlane(scene).find(({ isOn }) => !isOn);
  if (dark) return `\`${dark.name}\` is powered off.`;
  const members = podsNamed(scene, 'etcd').flatMap(({ etcd }) => etcd ?? []);
  const leader = members.find(({ role }) => role === 'leader');
  if (leader === undefined) return 'etcd has no leader.';
  const { voters } = leader;
  const serving = members.filter(
    ({ memberId, leaderId }) => voters.includes(memberId) && leaderId === leader.memberId,
  );
  if (voters.length !== 3 || serving.length !== 3) {
    return (
      findJoinObstacle(view, 'cp-3') ?? `Only ${serving.length} of etcd’s members are healthy.`
    );
  }
  if (voters.every((id) => FOUNDING_MEMBERS.includes(id))) {
    return 'No member has been removed yet. This task continues from the previous step.';
  }
  const unready = controlPlane(scene).find(({ name }) => !isNodeReady(view, name));
  return (
    findLoss(scene) ?? (unready && `etcd is healthy, but \`${unready.name}\` isn’t \`Ready\`.`)
  );
}
