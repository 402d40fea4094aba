/* Scenarios with a past: a repair, a deletion, or a namesake in another namespace. */
import type { Random } from '../../../labs/cluster/kernel/index.ts';
import type { Scenario } from './random-faults.ts';

const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';
const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
const HAPROXY_CONFIG = '/etc/haproxy/haproxy.cfg';
const TEAM = [
  '$ kubectl create namespace team',
  '$ kubectl -n team create deployment shop --image=nginx',
  '$ kubectl -n team create configmap spare --from-literal=a=1',
];

function repairScenarios(random: Random): Scenario[] {
  const worker = random.pick(['worker-1', 'worker-2']);
  const ssh = `$ ssh ${worker}`;
  const subject = `node/${worker}`;
  return [
    {
      faults: [`${ssh} 'sed -i s/:6443/:6444/ ${KUBELET_CONF}; systemctl restart kubelet'`],
      repair: [`${ssh} sed -i s/:6444/:6443/ ${KUBELET_CONF}`, /waiting for a restart/],
      subject,
    },
    {
      faults: [`${ssh} 'echo "maxPods: [" >> ${KUBELET_CONFIG}; systemctl restart kubelet'`],
      repair: [`${ssh} sed -i /maxPods/d ${KUBELET_CONFIG}`, /waiting for its next restart/],
      subject,
    },
    {
      faults: [`$ ssh lb 'sed -i s/22:6443/22:6444/ ${HAPROXY_CONFIG}; systemctl reload haproxy'`],
      repair: [`$ ssh lb sed -i s/22:6444/22:6443/ ${HAPROXY_CONFIG}`, /waiting for a reload/],
      subject: 'lb/haproxy',
    },
    {
      before: ['! stop cp-2 kube-scheduler', '! wait 3s', '! start cp-2 kube-scheduler'],
      faults: ['$ ssh cp-2 "rm /etc/kubernetes/manifests/kube-scheduler.yaml"'],
      subject: 'cp-2/kube-scheduler',
    },
  ];
}

/** CI runs the first three. */
export function listHistories(random: Random): Scenario[] {
  return [
    {
      before: [...TEAM, '$ kubectl set image deployment/shop nginx=nope'],
      faults: ['$ kubectl -n team set image deployment/shop nginx=nope'],
      subject: 'deployment/shop',
      namespace: 'team',
    },
    {
      before: [...TEAM, '$ kubectl -n team set env deployment shop --from=configmap/spare'],
      faults: ['$ kubectl -n team delete configmap spare'],
      trigger: '$ kubectl -n team scale deployment shop --replicas=2',
      subject: 'deployment/shop',
      namespace: 'team',
    },
    ...repairScenarios(random),
    {
      faults: ['$ kubectl -n kube-system delete daemonset kube-proxy'],
      subject: 'worker-1/kube-proxy',
    },
  ];
}

/** Changes that would be faults, each followed by its undo. */
export function listUndoneDecoys(): string[][] {
  const onWorkers = (line: string): string =>
    `$ for h in worker-1 worker-2; do ssh $h ${line}; done`;
  return [
    [`mv ${KUBELET_CONF} /root/saved`, `mv /root/saved ${KUBELET_CONF}`].map(onWorkers),
    [`mv ${KUBELET_CONFIG} /root/saved`, `mv /root/saved ${KUBELET_CONFIG}`].map(onWorkers),
    ['s/httpchk/httpchx/', 's/httpchx/httpchk/'].map(
      (edit) => `$ ssh lb sed -i ${edit} ${HAPROXY_CONFIG}`,
    ),
    ['$ kubectl cordon worker-1', '$ kubectl uncordon worker-1'],
  ];
}
