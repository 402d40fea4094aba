import { lesson as apiserver } from './apiserver/lesson.ts';
import { lesson as backup } from './backup/lesson.ts';
import { lesson as balancerPair } from './balancer-pair/lesson.ts';
import { lesson as balancer } from './balancer/lesson.ts';
import { lesson as buildExternal } from './build-external/lesson.ts';
import { lesson as buildStacked } from './build-stacked/lesson.ts';
import { lesson as certificates } from './certificates/lesson.ts';
import { lesson as controllers } from './controllers/lesson.ts';
import { lesson as essentialsControlPlane } from './essentials-control-plane/lesson.ts';
import { lesson as essentialsExternal } from './essentials-external/lesson.ts';
import { lesson as essentialsFiveNodes } from './essentials-five-nodes/lesson.ts';
import { lesson as essentialsSingleNode } from './essentials-single-node/lesson.ts';
import { lesson as essentialsStacked } from './essentials-stacked/lesson.ts';
import { lesson as essentialsWorkerNodes } from './essentials-worker-nodes/lesson.ts';
import { lesson as etcd } from './etcd/lesson.ts';
import { lesson as external } from './external/lesson.ts';
import { lesson as kubelet } from './kubelet/lesson.ts';
import { lesson as leases } from './leases/lesson.ts';
import type { Lesson } from './lesson.ts';
import { lesson as lifecycle } from './lifecycle/lesson.ts';
import { lesson as names } from './names/lesson.ts';
import { lesson as proxy } from './proxy/lesson.ts';
import { lesson as rollouts } from './rollouts/lesson.ts';
import { lesson as runtime } from './runtime/lesson.ts';
import { lesson as scheduler } from './scheduler/lesson.ts';
import { lesson as stacked } from './stacked/lesson.ts';
import { lesson as storage } from './storage/lesson.ts';
import { lesson as tunnel } from './tunnel/lesson.ts';
import { lesson as upgrade } from './upgrade/lesson.ts';
import { lesson as wish } from './wish/lesson.ts';
import { lesson as writeScheduler } from './write-scheduler/lesson.ts';
import { lesson as writeOperator } from './write-operator/lesson.ts';

/** The lessons that use a full Kubernetes cluster, in course order. */
export const kubernetesLessons: readonly Lesson[] = [
  essentialsControlPlane,
  essentialsWorkerNodes,
  essentialsSingleNode,
  essentialsStacked,
  essentialsExternal,
  essentialsFiveNodes,
  wish,
  apiserver,
  etcd,
  scheduler,
  controllers,
  rollouts,
  kubelet,
  runtime,
  lifecycle,
  proxy,
  names,
  tunnel,
  storage,
  leases,
  balancer,
  balancerPair,
  stacked,
  external,
  backup,
  buildStacked,
  buildExternal,
  certificates,
  upgrade,
  writeScheduler,
  writeOperator,
];
