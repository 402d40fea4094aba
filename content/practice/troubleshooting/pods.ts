import type { Problem } from './problem.ts';

export const podProblems: readonly Problem[] = [
  {
    id: 'crash-loop-back-off',
    title: 'CrashLoopBackOff',
    topology: 'stacked-1-2',
    setup: [
      "kubectl run app --image=busybox -- sh -c 'echo DB_HOST is not set; exit 1'",
      'sleep 90',
      'kubectl wait pod/app --timeout=5m ' +
        "--for=jsonpath='{.status.containerStatuses[0].state.waiting.reason}'=CrashLoopBackOff",
    ],
    command: 'kubectl get pod app',
    message: 'NAME   READY   STATUS             RESTARTS …\napp    0/1     CrashLoopBackOff   …',
  },
  {
    id: 'image-pull-back-off',
    title: 'ImagePullBackOff and ErrImagePull',
    topology: 'stacked-1-2',
    setup: [
      'kubectl run shop --image=nginx:1.99',
      'kubectl wait pod/shop --timeout=5m ' +
        "--for=jsonpath='{.status.containerStatuses[0].state.waiting.reason}'=ImagePullBackOff",
    ],
    command: 'kubectl get pod shop',
    message: 'NAME   READY   STATUS             RESTARTS …\nshop   0/1     ImagePullBackOff   …',
  },
  {
    id: 'create-container-config-error',
    title: 'CreateContainerConfigError',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      "kubectl patch deployment shop -p 'spec: {template: {spec: {containers: [{name: " +
        "nginx, envFrom: [{secretRef: {name: db}}]}]}}}'",
      'kubectl scale deployment shop --replicas=1',
      'sleep 15',
    ],
    command: 'kubectl get pods -l app=shop',
    message: 'NAME … READY   STATUS …\nshop-… 0/1     CreateContainerConfigError …',
  },
  {
    id: 'oom-killed',
    title: 'OOMKilled (exit code 137)',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment cache --image=polinux/stress --replicas=0 -- stress ' +
        '--vm 1 --vm-bytes 200M --vm-hang 0',
      'kubectl set resources deployment cache --limits=memory=100Mi',
      'kubectl scale deployment cache --replicas=1',
      'sleep 30',
    ],
    command: "kubectl describe pod -l app=cache | grep -A2 'Last State'",
    message: 'Last State:   Terminated\n  Reason:     OOMKilled\n  Exit Code:  137',
  },
  {
    id: 'init-crash-loop-back-off',
    title: 'Init:CrashLoopBackOff',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      "kubectl patch deployment shop -p 'spec: {template: {spec: {initContainers: " +
        '[{name: migrate, image: busybox, command: ["false"]}]}}}\'',
      'kubectl scale deployment shop --replicas=1',
      'sleep 90',
      'kubectl wait pod -l app=shop --timeout=5m ' +
        "--for=jsonpath='{.status.initContainerStatuses[0].state.waiting.reason}'=CrashLoopBackOff",
    ],
    command: 'kubectl get pods -l app=shop',
    message: 'NAME … READY   STATUS …\nshop-… 0/1     Init:CrashLoopBackOff …',
  },
  {
    id: 'executable-not-found',
    title: 'executable file not found in $PATH',
    topology: 'stacked-1-2',
    setup: ['kubectl run shop --image=nginx --command -- ngnix', 'sleep 15'],
    command: 'kubectl events --types=Warning',
    message:
      '… unable to start container process: error during container init: exec: ' +
      '"ngnix": executable file not found in $PATH…',
  },
  {
    id: 'readiness-probe-failed',
    title: 'Readiness probe failed',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      "kubectl patch deployment shop -p 'spec: {template: {spec: {containers: [{name: " +
        "nginx, readinessProbe: {httpGet: {path: /ready, port: 80}}}]}}}'",
      'kubectl scale deployment shop --replicas=1',
      'sleep 25',
    ],
    command: 'kubectl events --types=Warning',
    message: 'Readiness probe failed: HTTP probe failed with statuscode: 404',
  },
  {
    id: 'liveness-probe-failed',
    title: 'Liveness probe failed',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      "kubectl patch deployment shop -p 'spec: {template: {spec: {containers: [{name: " +
        "nginx, livenessProbe: {httpGet: {path: /healthz, port: 80}}}]}}}'",
      'kubectl scale deployment shop --replicas=1',
      'sleep 45',
    ],
    command: 'kubectl events --types=Warning',
    message: 'Liveness probe failed: HTTP probe failed with statuscode: 404',
  },
  {
    id: 'failed-mount',
    title: 'FailedMount: pod stuck in ContainerCreating',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      "kubectl patch deployment shop -p 'spec: {template: {spec: {volumes: [{name: " +
        'config, configMap: {name: site}}], containers: [{name: nginx, volumeMounts: ' +
        "[{name: config, mountPath: /config}]}]}}}'",
      'kubectl scale deployment shop --replicas=1',
      'sleep 10',
    ],
    command: 'kubectl events --types=Warning',
    message: 'MountVolume.SetUp failed for volume "config" : configmap "site" not found',
  },
  {
    id: 'claim-pending',
    title: 'PersistentVolumeClaim stuck in Pending',
    topology: 'stacked-1-2',
    setup: [
      "printf 'apiVersion: v1\\nkind: PersistentVolumeClaim\\nmetadata: {name: data}\\nspec: " +
        "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}' > claim.yaml",
      'kubectl apply -f claim.yaml',
      'sleep 5',
    ],
    command: 'kubectl events --for pvc/data',
    message: 'no persistent volumes available for this claim and no storage class is set',
  },
  {
    id: 'failed-create',
    title: 'FailedCreate: Deployment has no pods',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --replicas=0',
      "kubectl patch deployment shop -p 'spec: {template: {spec: {serviceAccountName: shop}}}'",
      'kubectl scale deployment shop --replicas=1',
      'sleep 5',
    ],
    command: 'kubectl events --types=Warning',
    message:
      'Error creating: pods "shop-…-" is forbidden: error looking up service account ' +
      'default/shop: serviceaccount "shop" not found',
  },
  {
    id: 'violates-pod-security',
    title: 'Forbidden: violates PodSecurity',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create namespace shop',
      'kubectl label namespace shop pod-security.kubernetes.io/enforce=baseline',
    ],
    command: 'kubectl run web --namespace=shop --image=nginx --privileged',
    message:
      'pods "web" is forbidden: violates PodSecurity "baseline:latest": privileged ' +
      '(container "web" must not set securityContext.privileged=true)',
  },
  {
    id: 'progress-deadline-exceeded',
    title: 'ProgressDeadlineExceeded',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx',
      'kubectl rollout status deployment/shop',
      "kubectl patch deployment shop -p 'spec: {progressDeadlineSeconds: 30}'",
      'kubectl set image deployment/shop nginx=nginx:1.99',
    ],
    command: 'kubectl rollout status deployment/shop',
    message: 'error: deployment "shop" exceeded its progress deadline',
  },
  {
    id: 'stuck-terminating',
    title: 'Pod stuck in Terminating',
    topology: 'stacked-1-2',
    setup: [
      'kubectl run shop --image=nginx',
      'kubectl wait --for=condition=Ready pod/shop',
      'ssh $(kubectl get pod shop -o jsonpath={.spec.nodeName}) systemctl stop kubelet',
      'kubectl delete pod shop --wait=false',
      'sleep 60',
    ],
    command: 'kubectl get pod shop',
    message: 'NAME   READY   STATUS        RESTARTS …\nshop   1/1     Terminating   …',
  },
];
