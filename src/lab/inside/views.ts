import type { ComponentName } from '../../../labs/host/protocol/protocol.ts';
import type { InsideName } from '../../../labs/lessons/kit/definition/steps.ts';

interface View {
  readonly view: InsideName;
  readonly component: ComponentName;
  readonly tab: string;
  /** Follows “Inside”. */
  readonly name: string;
}

/** In the order that a new pod passes through them. */
export const VIEWS: readonly View[] = [
  { view: 'apiserver', component: 'kube-apiserver', tab: 'API server', name: 'the API server' },
  { view: 'etcd', component: 'etcd', tab: 'etcd', name: 'etcd' },
  {
    view: 'controllers',
    component: 'kube-controller-manager',
    tab: 'Controllers',
    name: 'the controllers',
  },
  { view: 'scheduler', component: 'kube-scheduler', tab: 'Scheduler', name: 'the scheduler' },
  { view: 'kubelet', component: 'kubelet', tab: 'Kubelet', name: 'the kubelet' },
  { view: 'rules', component: 'kube-proxy', tab: 'Service rules', name: 'the Service rules' },
];

export function nameOf(view: InsideName): string {
  return VIEWS.find((one) => one.view === view)!.name;
}
