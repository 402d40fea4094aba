import type { WhyAnswer } from '../../../labs/observers/why/why-shape.ts';
import type { Symptom } from '../../../content/practice/symptoms/symptom.ts';
import type { LabDriver } from '../../transcripts/lab-driver.ts';

/** What each report complains about: a subject, or a command to run and then ask about. */
const COMPLAINTS: readonly (readonly [report: RegExp, subject: string, command?: string])[] = [
  [/scale the `shop`|new version of|new Deployment/, 'deployment/shop'],
  [/worker-1:30080/, 'command', 'curl -sS -m 3 worker-1:30080'],
  [
    /stopped working|fails on your workstation/,
    'command',
    'kubectl get nodes --request-timeout=5s',
  ],
  [/release pipeline/, 'command', 'kubectl --kubeconfig=ci.conf create configmap release'],
  [/`worker-1` has been/, 'node/worker-1'],
  [/The pod `client`/, 'command', 'kubectl exec client -- wget -qO- -T 3 http://shop'],
  [/`cp-2` is/, 'node/cp-2'],
  [/kubeadm join/, 'command', 'ssh spare-1 kubeadm join --config join.yaml'],
  [/The pod `report`/, 'pod/report'],
];

export function explainReport(lab: LabDriver, { report }: Symptom): WhyAnswer {
  const [, subject, command] = COMPLAINTS.find(([pattern]) => pattern.test(report))!;
  if (command) lab.run(`$ ${command}`);
  const answer = lab.why({ subject });
  // If the API was down, the script's change was never stored, and the object is as it was.
  return /healthy|working/.test(answer.outcome) ? lab.why({ subject: 'kubectl' }) : answer;
}
