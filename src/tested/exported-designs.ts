/* Follows the README of a design that the designer exported, then fails some of its hosts. */
import {
  DEFAULT_DESIGN,
  hostsOf,
  resize,
  spread,
  type Design,
} from '../../labs/designer/design.ts';
import { configurationOf } from '../../labs/designer/export/index.ts';
import { sizedTopology } from '../../labs/lessons/playground/lesson.ts';
import { readLabFile } from '../../labs/markdown/index.ts';
import { withEmptyHosts, withFiles } from '../../labs/topology/spec.ts';
import { procedureOf, type Procedure } from './procedure.ts';

export const testedDesigns = {
  stacked: spread(resize(DEFAULT_DESIGN, { workers: 1, loadBalancers: 2 }), 3),
  external: spread(resize(DEFAULT_DESIGN, { etcd: 'external', controlPlanes: 2, workers: 1 }), 2),
} as const;

export function designProcedure(design: Design): Procedure {
  const files = configurationOf(design);
  const text = `${files[0]!.text}\n${verification(design)}`;
  const etcdMembers = design.etcd === 'external' ? design.etcdMembers : undefined;
  const hosts = withEmptyHosts(sizedTopology({ ...design, etcdMembers, zones: undefined }));
  return {
    ...procedureOf(readLabFile(new TextEncoder().encode(text), 'README'), text),
    topology: withFiles(hosts, Object.fromEntries(files.map((file) => [file.path, file.text]))),
  };
}

/** The README's loops report a failure but exit with 0, so check what they should have built. */
function verification(design: Design): string {
  const nodes = design.controlPlanes + design.workers;
  const lost = hostsOf(design).filter(({ name }) => /^(lb|cp|etcd)-1$/.test(name));
  return `## Build the cluster

\`\`\`sh check
export KUBECONFIG=~/.kube/new-cluster.conf
test "$(kubectl get nodes -l topology.kubernetes.io/zone | grep -c ' Ready ')" = ${nodes}
\`\`\`

## Lose no connection to a dead API server

\`\`\`sh
ssh cp-2 'systemctl stop kubelet && pkill -KILL -x kube-apiserver && sleep 1'
for n in $(seq 40); do curl -fsk -m 2 https://lb:6443/livez && echo; done > answers
ssh cp-2 systemctl start kubelet
\`\`\`

\`\`\`sh check
test "$(grep -c ok answers)" = 40
curl -fsk https://cp-2:6443/readyz
\`\`\`

## Lose the first host of each kind

\`\`\`sh
${lost.map(({ name }) => `lab power-off ${name}`).join('\n')}
sleep 30
kubectl create deployment after --image=nginx
\`\`\`

\`\`\`sh check
kubectl --kubeconfig ~/.kube/new-cluster.conf --request-timeout=5s get deployment after | grep 1/1
\`\`\`
`;
}
