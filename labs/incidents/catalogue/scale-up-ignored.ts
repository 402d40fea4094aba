import type { Change, Evidence, Expectation, Incident } from '../incident.ts';
import { holds } from '../lines/objects.ts';
import { restartStaticPod, stopContainer } from '../lines/restarts.ts';
import { duplicateManifest, editManifest } from '../lines/static-pods.ts';

const MANAGER = 'kube-controller-manager';
const MANAGER_LOG = `kubectl -n kube-system logs ${MANAGER}-cp-1`;
const MANIFEST = `/etc/kubernetes/manifests/${MANAGER}.yaml`;
const ROLE = 'system:controller:replicaset-controller';
const ACCOUNT = 'kube-system:replicaset-controller';
const COPY_KUBECONFIG =
  'ssh cp-1 cp /etc/kubernetes/controller-manager.conf /etc/kubernetes/kcm.conf';
const SCALE = 'kubectl scale deployment shop --replicas=4';

const editManager = (script: string): string => editManifest('cp-1', MANAGER, script);
const restart = restartStaticPod('cp-1', MANAGER);

const scaleUp: Change = { run: SCALE, note: 'The shop team scales `shop` to four replicas.' };

const fourReplicas: Expectation = {
  run: holds('deployment shop', '.spec.replicas >= 4 and .status.availableReplicas >= 4'),
  otherwise: 'Deployment `shop` has fewer than four desired or available replicas.',
};

const replicaSetIsBehind: Evidence = {
  run: 'kubectl get replicasets',
  shows: '4         2         2',
  note: 'The Deployment controller scaled the ReplicaSet to four, but it still has two pods.',
};

/** Makes the ReplicaSet controller retry now, instead of after its back-off. */
const retryNow = 'kubectl annotate replicaset -l app=shop retry=1';

export const incident: Incident = {
  title: 'We scaled to four replicas and still have two',
  ticket:
    'The sale starts in an hour, so we ran `kubectl scale deployment shop --replicas=4`. It ' +
    'printed `scaled`, but there are still only two `shop` pods, and none are `Pending`.\n\n' +
    'We need four available replicas in that Deployment, and nothing may scale it below four ' +
    'during the sale.',
  symptom: ['deployment/shop'],
  difficulty: 'medium',
  components: ['kube-controller-manager', 'workloads'],
  assumes: ['wish', 'apiserver', 'controllers'],
  shortcuts: [
    {
      when:
        `ssh cp-1 'for file in $(sed -n "s/.*--kubeconfig=//p" ${MANIFEST}); ` +
        `do kubectl --kubeconfig $file auth whoami; done' | grep -E 'kubernetes-(super-)?admin'`,
      reason:
        'The controller manager now uses an administrator’s credentials. It has far more access ' +
        'than it needs, and audit logs attribute its requests to the administrator. Give it a ' +
        'kubeconfig for `system:kube-controller-manager`.',
    },
    {
      when: holds(
        'hpa',
        'any(.items[].spec; .scaleTargetRef.name == "shop" and (.minReplicas // 1) < 4)',
      ),
      reason:
        'The autoscaler’s minimum is below four. As soon as it sees low CPU usage, it will scale ' +
        '`shop` down again. Raise `minReplicas` too.',
    },
    duplicateManifest,
  ],
  chapter: {
    title: 'kube-controller-manager: the Deployment and ReplicaSet controllers',
    url: '/controllers/#the-deployment-and-replicaset-controllers',
  },
  source: {
    title: 'Kubernetes documentation: kube-controller-manager',
    url: 'https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/',
  },
  causes: [
    {
      id: 'missing-kubeconfig',
      title: 'The controller manager was pointed at a kubeconfig that doesn’t exist',
      inject: [
        {
          run: editManager('/--kubeconfig=/s/controller-manager.conf/kcm.conf/'),
          note: 'A flag copied from another cluster’s manifest sets `--kubeconfig` to `kcm.conf`.',
        },
        'sleep 40',
        scaleUp,
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Follow the change from the Deployment to its ReplicaSet. How far did it get?',
        'No controller has reacted. Check the pods in `kube-system`, and read the failing ' +
          'one’s log.',
        'In the controller manager’s manifest on `cp-1`, `--kubeconfig` names a file that ' +
          'isn’t there.',
      ],
      evidence: [
        {
          run: 'kubectl get deployments,replicasets',
          shows: '2/4',
          note:
            'The Deployment wants four, but its ReplicaSet still wants two. No controller ' +
            'reacted.',
        },
        {
          run: 'kubectl -n kube-system get pods',
          shows: `${MANAGER}-cp-1   0/1`,
          note: 'The controller manager keeps crashing.',
        },
        {
          run: MANAGER_LOG,
          shows: 'kcm.conf: no such file or directory',
          note: 'It can’t find its kubeconfig.',
        },
        {
          run: `ssh cp-1 'ls /etc/kubernetes; grep conf ${MANIFEST}'`,
          shows: 'mountPath: /etc/kubernetes/controller-manager.conf',
          note:
            'There’s no `kcm.conf`. The file on the host, which the pod mounts, is ' +
            '`controller-manager.conf`.',
        },
      ],
      explanation:
        'Without its kubeconfig, the controller manager exited on every start, so none of its ' +
        'controllers ran.\n\n' +
        '`kubectl scale` succeeded because it only writes `spec.replicas` through the API ' +
        'server. Acting on that number is the controllers’ job. Existing pods kept serving, but ' +
        'nothing would have replaced them either.',
      highlight: [`cp-1/${MANAGER}`],
      fix: [editManager('s/kcm.conf/controller-manager.conf/')],
      restart,
      expectations: [fourReplicas],
      shortcuts: [
        {
          // Before generation 6, control plane pods can read host files that they don't mount.
          when:
            `ssh cp-1 'grep "^[^#]*--kubeconfig=/etc/kubernetes/kcm.conf" ${MANIFEST} && ` +
            `! grep -E "mountPath: .?/etc/kubernetes(/kcm.conf|/?.?$)" ${MANIFEST}'`,
          reason:
            '`kcm.conf` now exists on the host, but the pod doesn’t mount it. The lab allows ' +
            'that, but a real container couldn’t see the file. Point `--kubeconfig` at a file ' +
            'that the pod mounts.',
        },
      ],
      prevention:
        'When a control plane flag names a new file, check that it exists and is mounted. Alert ' +
        'when the controller manager stops renewing its Lease, because the cluster looks healthy ' +
        'without it until something has to change.',
      wrongFixes: [
        { run: [COPY_KUBECONFIG], verdict: 'failed' },
        {
          run: [COPY_KUBECONFIG],
          verdict: 'refused',
          says: 'doesn’t mount it',
          clusterGeneration: 5,
        },
      ],
    },
    {
      id: 'autoscaler-maximum',
      title: 'A HorizontalPodAutoscaler limited the Deployment to two replicas',
      inject: [
        {
          run: 'kubectl autoscale deployment shop --min=2 --max=2',
          note: 'To cut costs, `shop` gets an autoscaler with a maximum of two replicas.',
        },
        'sleep 40',
        scaleUp,
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Check how many replicas the Deployment asks for now, and read its events.',
        'It did scale up, and then back down. What else can write `spec.replicas`?',
        'A HorizontalPodAutoscaler targets `shop`, and its maximum is two.',
      ],
      evidence: [
        {
          run: 'kubectl describe deployment shop',
          shows: 'from 4 to 2',
          note: 'The Deployment scaled up, and then something set it back to two.',
        },
        {
          run: 'kubectl describe hpa',
          shows: 'Current number of replicas above Spec.MaxReplicas',
          note: 'The autoscaler did it, to enforce its maximum.',
        },
      ],
      explanation:
        'A HorizontalPodAutoscaler writes the same field as `kubectl scale`. Every 15 seconds it ' +
        'compares the replica count with its bounds, and it enforces them even when it has no ' +
        'metrics, as in this cluster. The two extra pods lasted only until its next pass.',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      fix: [`kubectl patch hpa shop -p '{"spec":{"minReplicas":4,"maxReplicas":8}}'`],
      restart,
      expectations: [fourReplicas],
      prevention:
        'Scale an autoscaled workload by changing the autoscaler’s bounds, and leave `replicas` ' +
        'out of its manifest. Alert when an autoscaler stays at its maximum.',
      chapter: {
        title: 'kube-controller-manager: other built-in controllers',
        url: '/controllers/#other-built-in-controllers',
      },
      source: {
        title: 'Kubernetes documentation: Horizontal Pod Autoscaling',
        url: 'https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/',
      },
      wrongFixes: [
        {
          run: [`kubectl patch hpa shop -p '{"spec":{"maxReplicas":8}}'`, SCALE],
          verdict: 'refused',
          says: 'minimum is below four',
        },
      ],
    },
    {
      id: 'binding-deleted',
      title: 'The ReplicaSet controller’s ClusterRoleBinding was deleted',
      inject: [
        {
          run: `kubectl delete clusterrolebinding ${ROLE}`,
          note: `An RBAC cleanup deletes the ClusterRoleBinding \`${ROLE}\`.`,
        },
        'sleep 20',
        scaleUp,
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Follow the change from the Deployment to its ReplicaSet. How far did it get?',
        'The ReplicaSet wants four pods and isn’t getting them. Read the controller manager’s log.',
        'The `replicaset-controller` ServiceAccount is no longer bound to its ClusterRole.',
      ],
      evidence: [
        replicaSetIsBehind,
        {
          run: `${MANAGER_LOG} --tail=5`,
          shows: `system:serviceaccount:${ACCOUNT}`,
          note: 'The API server answers the ReplicaSet controller with `forbidden`.',
        },
        {
          run: 'kubectl get clusterroles,clusterrolebindings -o name | grep replicaset',
          shows: `clusterrole.rbac.authorization.k8s.io/${ROLE}`,
          note: 'Its ClusterRole exists, but the binding of the same name is gone.',
        },
      ],
      explanation:
        'With `--use-service-account-credentials`, each controller has its own ServiceAccount ' +
        'and role. The ReplicaSet controller lost its binding, so it couldn’t create pods, or ' +
        'even record an event about that. The other controllers carried on, and the process ' +
        'stayed healthy.\n\n' +
        'The API server recreates missing default roles and bindings when it starts, so ' +
        'restarting it also works. Either way, the controller retries with exponential back-off ' +
        'and can take minutes to notice. Any change to the ReplicaSet makes it retry at once.',
      highlight: [`cp-1/${MANAGER}`],
      fix: [
        `kubectl create clusterrolebinding ${ROLE} ` +
          `--clusterrole=${ROLE} --serviceaccount=${ACCOUNT}`,
        retryNow,
      ],
      restart,
      expectations: [fourReplicas],
      prevention:
        'Exclude objects labeled `kubernetes.io/bootstrapping=rbac-defaults` from RBAC cleanups, ' +
        'and alert on 403 responses to ServiceAccounts in `kube-system`.',
      chapter: {
        title: 'kube-apiserver: authorization with RBAC',
        url: '/apiserver/#authorization-with-rbac',
      },
      source: {
        title: 'Kubernetes documentation: Using RBAC Authorization',
        url: 'https://kubernetes.io/docs/reference/access-authn-authz/rbac/#controller-roles',
      },
      wrongFixes: [
        {
          run: [
            `kubectl create clusterrolebinding replicasets ` +
              `--clusterrole=cluster-admin --serviceaccount=${ACCOUNT}`,
            retryNow,
          ],
          verdict: 'refused',
          says: 'granted `cluster-admin`',
        },
      ],
      otherFixes: [stopContainer('cp-1', 'kube-apiserver')],
    },
    {
      id: 'controller-disabled',
      title: 'The ReplicaSet controller was disabled',
      inject: [
        {
          run: editManager('s/--controllers=.*/&,-replicaset/'),
          note: 'The ReplicaSet controller is disabled for a migration, and never re-enabled.',
        },
        'sleep 60',
        scaleUp,
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Follow the change from the Deployment to its ReplicaSet. How far did it get?',
        'The ReplicaSet has no errors at all. Search the controller manager’s log for its ' +
          'controller.',
        'The `--controllers` flag in the controller manager’s manifest contains `-replicaset`.',
      ],
      evidence: [
        replicaSetIsBehind,
        {
          run: `${MANAGER_LOG} | grep -i replicaset`,
          shows: 'controller is disabled',
          note: 'The controller manager is healthy, but never started the ReplicaSet controller.',
        },
        {
          run: `ssh cp-1 grep controllers= ${MANIFEST}`,
          shows: '-replicaset',
          note: 'A name with a leading `-` disables that controller.',
        },
      ],
      explanation:
        'The controller manager runs dozens of independent controllers, and `--controllers` ' +
        'selects them. The Deployment controller did its part and scaled the ReplicaSet. ' +
        'Creating the pods is the ReplicaSet controller’s job, and it wasn’t running. Nothing ' +
        'failed, so there were no errors or warning events, and every health check passed.',
      highlight: [`cp-1/${MANAGER}`],
      fix: [editManager('s/,-replicaset//')],
      restart,
      expectations: [fourReplicas],
      prevention:
        'Keep control plane manifests in version control and alert on drift, so that a temporary ' +
        'change can’t be forgotten. Alert when a Deployment stays below its desired replica count.',
      wrongFixes: [
        {
          run: [editManager('s/,-replicaset//; s/controller-manager.conf/admin.conf/')],
          verdict: 'refused',
          says: 'an administrator’s credentials',
        },
      ],
    },
  ],
};
