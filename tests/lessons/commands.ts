// Command lines and faults that the tests of several lessons use.
import type { Fault } from '../../labs/topology/fault.ts';

export const DEPLOY_SHOP = 'kubectl create deployment shop --image=nginx --replicas=3; sleep 5';
export const CREATE_WITH_TYPO = 'kubectl create deployment shop --image=ngnix --replicas=3';
export const TYPO_ADVICE = 'the image `ngnix`, not `nginx`';
export const createDeployment = (name: string, replicas = 1): string =>
  `kubectl create deployment ${name} --image=nginx --replicas=${replicas}; sleep 8`;
export const patchPodSpec = (name: string, spec: object): string =>
  `kubectl patch deployment ${name} -p '${JSON.stringify({ spec: { template: { spec } } })}'`;
export const MANIFESTS = '/etc/kubernetes/manifests';
export const stopComponent = (name: string): string =>
  `ssh cp-1 mv /etc/kubernetes/manifests/kube-${name}.yaml /root/; sleep 5`;
export const runningPod = (app: string): string =>
  `$(kubectl get pods -l app=${app} | grep Running | head -1 | cut -d ' ' -f 1)`;
export const CREATE_SHOP = 'kubectl create deployment shop --image=nginx --replicas=3';
export const powerOn = (machine: string): Fault => ({ kind: 'power-on', machine });
export const powerOff = (machine: string): Fault => ({ kind: 'power-off', machine });
export const GET_NODES = 'kubectl get nodes';
