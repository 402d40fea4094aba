import { findObject } from '../kit/checks/checks.ts';
import {
  asSpecified,
  deploymentSpec,
  keptIfWorking,
  podSpec,
  serviceSpec,
} from '../kit/starts/specs.ts';
import { ensure, keyExists } from '../kit/starts/starts.ts';
import { isLogging, isToolsFrozen } from './dns.ts';
import { isOnBothWorkers } from './pod-network.ts';
import { ALIAS_KEY, CLIENT_KEY } from './your-turn.ts';

export const TOOLS_NODE = "$(kubectl get pod tools -o jsonpath='{.spec.nodeName}')";
export const ADD_LOG =
  'kubectl get configmap coredns -n kube-system -o yaml | ' +
  String.raw`sed 's/^\( *\)errors$/&\n\1log/' | kubectl apply -f -`;

export const deployment = deploymentSpec('shop', 'nginx', 2);
export const shopService = serviceSpec('shop', 80);
export const tools = podSpec('tools', 'busybox', {
  'spec.containers.0.args': ['sleep', 'infinity'],
});

export const shop = [
  keptIfWorking(deployment),
  asSpecified(shopService),
  keptIfWorking(tools),
  keyExists(deployment.key, 'kubectl create deployment shop --image=nginx --replicas=2; sleep 5'),
  keyExists(shopService.key, 'kubectl expose deployment shop --port=80'),
  keyExists(tools.key, 'kubectl run tools --image=busybox -- sleep infinity; sleep 8'),
];

export const logging = ensure(
  isLogging,
  `${ADD_LOG}; kubectl rollout restart deployment coredns -n kube-system; sleep 20`,
);

/** `frozen` needs a host name, but the pod's node is known only at run time. */
export const asleep = ensure(isToolsFrozen, `ssh ${TOOLS_NODE} pkill -STOP kube-proxy`);

export const onBothWorkers = ensure(
  isOnBothWorkers,
  'kubectl scale deployment shop --replicas=2; kubectl delete pods -l app=shop; sleep 10',
);

export const billing = [
  keyExists('/registry/namespaces/billing', 'kubectl create namespace billing'),
  keyExists(CLIENT_KEY, 'kubectl run client -n billing --image=busybox -- sleep infinity; sleep 8'),
  // The solution creates this Service, and `kubectl create` can't overwrite a failed attempt.
  ensure((view) => !findObject(view, ALIAS_KEY), 'kubectl delete service shop -n billing'),
];
