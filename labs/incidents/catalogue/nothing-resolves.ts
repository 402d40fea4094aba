import type { Change, Evidence, Incident } from '../incident.ts';
import { restartAddon } from '../lines/restarts.ts';

const GET_CONFIG = 'kubectl -n kube-system get configmap coredns';
const HAS_LOOP_PLUGIN = `${GET_CONFIG} -o jsonpath='{.data.Corefile}' | grep -E '^ *loop'`;
const RESTART_COREDNS = 'kubectl -n kube-system rollout restart deployment coredns';
const DELETE_PODS = 'kubectl -n kube-system delete pods -l k8s-app=kube-dns';
const COREDNS_LOG = 'kubectl -n kube-system logs -l k8s-app=kube-dns';
const FIRST_HINT = 'Cluster DNS is the `coredns` Deployment in `kube-system`. Check its pods.';
const ACCOUNT = '--serviceaccount=kube-system:coredns';
/** Starts with a newline, because the Corefile has no final one before generation 5. */
const STUB_DOMAIN = '\\ncorp.example.com:53 {\\n    errors\\n    proxy . 10.0.0.2\\n}\\n';

const editCorefile = (script: string): string =>
  `${GET_CONFIG} -o yaml | sed '${script}' | kubectl replace -f -`;
const resolves = (name: string): string => `kubectl exec daemonset/storefront -- nslookup ${name}`;

const restart = restartAddon('deployment/coredns');
const impact = { customers: 'all', api: 'none' } as const;
const highlight = ['Service/kube-dns'];

const podsAreReplaced: Change = {
  run: DELETE_PODS,
  note: 'Node maintenance replaces both CoreDNS pods.',
};

const podsAreNotReady = (shows: string, note: string): Evidence => ({
  run: 'kubectl -n kube-system get pods -l k8s-app=kube-dns',
  shows,
  note,
});

export const incident: Incident = {
  title: 'No pod can resolve any name',
  ticket:
    'Every customer request returns 502. The `storefront` logs are full of failed DNS lookups, ' +
    'and other teams see the same in their pods. The shop hasn’t had a release today.\n\n' +
    'Pods must be able to resolve both Services and external names such as `example.com` again. ' +
    'Our network can’t reach public resolvers such as `8.8.8.8`.',
  symptom: ['service/storefront'],
  difficulty: 'medium',
  components: ['CoreDNS'],
  assumes: ['apiserver', 'lifecycle', 'names'],
  // Remove the annotation: it would reveal the working Corefile, and kubeadm doesn't set it.
  setup: [
    'kubectl -n kube-system annotate configmap coredns ' +
      'kubectl.kubernetes.io/last-applied-configuration-',
  ],
  expectations: [
    {
      run: resolves('kubernetes.default.svc.cluster.local'),
      otherwise: 'Looking up `kubernetes.default` with `kubectl exec` in a `storefront` pod fails.',
    },
    {
      // Passes if the `loop` plugin was removed, so that the shortcut below reports that instead.
      run: `${resolves('example.com')} || ! ${HAS_LOOP_PLUGIN}`,
      otherwise: 'A `storefront` pod can’t resolve the external name `example.com`.',
    },
  ],
  shortcuts: [
    {
      when: `! ${HAS_LOOP_PLUGIN}`,
      reason:
        'The `loop` plugin only detects forwarding loops. Without it, a query that loops keeps ' +
        'using CPU and memory and never gets an answer. Put it back, and make sure that ' +
        '`forward` points at a real upstream resolver.',
    },
  ],
  chapter: { title: 'Pod networking and DNS', url: '/names/#how-pods-find-coredns' },
  source: {
    title: 'Kubernetes documentation: Debugging DNS Resolution',
    url: 'https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/',
  },
  causes: [
    {
      id: 'invalid-corefile',
      title: 'An invalid Corefile went unnoticed until CoreDNS restarted',
      inject: [
        {
          run:
            `${GET_CONFIG} -o json | jq '.data.Corefile += ` +
            `"${STUB_DOMAIN}"' | kubectl replace -f -`,
          note: 'A stub domain is copied into the Corefile from an old guide. It uses `proxy`.',
        },
        'sleep 120',
        podsAreReplaced,
      ],
      pageAfterSeconds: 60,
      impact,
      hints: [
        FIRST_HINT,
        'CoreDNS exits as soon as it starts. Its log names a line of the `coredns` ConfigMap.',
        'CoreDNS no longer has a `proxy` plugin. Use `forward`, then restart the pods to skip ' +
          'their back-off.',
      ],
      evidence: [
        podsAreNotReady('0/1', 'Both CoreDNS pods keep crashing.'),
        {
          run: COREDNS_LOG,
          shows: `Unknown directive 'proxy'`,
          note: 'CoreDNS can’t parse its configuration.',
        },
        {
          run: `${GET_CONFIG} -o jsonpath='{.data.Corefile}'`,
          shows: 'proxy . 10.0.0.2',
          note: 'The block for `corp.example.com` uses that directive.',
        },
      ],
      explanation:
        'CoreDNS 1.5 dropped the `proxy` plugin in favor of `forward`. The API server doesn’t ' +
        'validate a ConfigMap’s contents, and when a reload fails, CoreDNS logs the error and ' +
        'keeps its previous configuration. The edit therefore seemed harmless.\n\n' +
        'The new pods had no previous configuration to fall back on. One bad block stopped the ' +
        'whole server, and `kube-dns` was left without a ready endpoint.',
      view: 'network',
      highlight,
      fix: [editCorefile('s/proxy \\./forward ./'), RESTART_COREDNS],
      restart,
      prevention:
        'Follow each Corefile change with `kubectl rollout restart`, which keeps one old pod ' +
        'serving if the new ones fail. Alert on `coredns_reload_failed_total`.',
      source: {
        title: 'istio/istio.io#4715: a documented Corefile that crashed CoreDNS',
        url: 'https://github.com/istio/istio.io/issues/4715',
      },
      wrongFixes: [{ run: [RESTART_COREDNS], verdict: 'failed' }],
    },
    {
      id: 'binding-deleted',
      title: 'CoreDNS lost its permission to list Services',
      inject: [
        {
          run: 'kubectl delete clusterrolebinding system:coredns',
          note: 'An RBAC cleanup deletes the ClusterRoleBinding `system:coredns`.',
        },
        'sleep 30',
        podsAreReplaced,
      ],
      pageAfterSeconds: 60,
      impact,
      hints: [
        FIRST_HINT,
        'The pods are running but never become ready. Their logs say what they’re waiting for.',
        'Nothing binds the `coredns` ServiceAccount to the `system:coredns` ClusterRole.',
      ],
      evidence: [
        podsAreNotReady('0/1     Running', 'Both CoreDNS pods are running, but neither is ready.'),
        {
          run: COREDNS_LOG,
          shows: 'is forbidden: User "system:serviceaccount:kube-system:coredns"',
          note: 'CoreDNS isn’t allowed to list the objects that its DNS records come from.',
        },
        {
          run: 'kubectl get clusterroles,clusterrolebindings -o name | grep coredns',
          shows: 'clusterrole.rbac.authorization.k8s.io/system:coredns',
          note: 'Its ClusterRole exists, but there’s no binding for it.',
        },
      ],
      explanation:
        'CoreDNS is an ordinary API client: it lists and watches Services, EndpointSlices and ' +
        'Namespaces. A watch is authorized only when it starts, and the old pods had their ' +
        'records in memory, so deleting the binding had no visible effect.\n\n' +
        'The new pods couldn’t list anything and never became ready. That left `kube-dns` ' +
        'without a ready endpoint, so external names failed too. This binding comes from ' +
        'kubeadm, so restarting the API server doesn’t restore it.',
      view: 'network',
      highlight,
      fix: [
        `kubectl create clusterrolebinding system:coredns --clusterrole=system:coredns ${ACCOUNT}`,
      ],
      restart,
      shortcuts: [
        {
          when: 'kubectl auth can-i get secrets -A --as=system:serviceaccount:kube-system:coredns',
          reason:
            'CoreDNS can now read every Secret in the cluster, and any pod can send it traffic. ' +
            'Delete that binding and use the `system:coredns` ClusterRole, which has only the ' +
            'permissions that CoreDNS needs.',
        },
      ],
      prevention:
        'Before you delete a binding, check the audit log for requests from its subjects. Give ' +
        'CoreDNS a PodDisruptionBudget, so that a drain waits for a ready replacement.',
      wrongFixes: [
        {
          run: [`kubectl create clusterrolebinding dns --clusterrole=edit ${ACCOUNT}`],
          verdict: 'refused',
          says: 'read every Secret',
        },
      ],
    },
    {
      id: 'forwarding-loop',
      title: 'CoreDNS forwarded queries to itself',
      inject: [
        {
          run: editCorefile('s,/etc/resolv.conf,127.0.0.53,'),
          note:
            'The upstream resolver is pinned to `127.0.0.53`, copied from an Ubuntu host’s ' +
            '`resolv.conf`.',
        },
        { run: DELETE_PODS, note: 'Both CoreDNS pods are deleted to apply the change.' },
      ],
      pageAfterSeconds: 60,
      impact,
      hints: [
        FIRST_HINT,
        'CoreDNS stops itself on purpose. Read its log, then see where the Corefile forwards ' +
          'queries.',
        'Inside the pod, `127.0.0.53` is CoreDNS itself. Forward to `/etc/resolv.conf`, then ' +
          'restart the pods.',
      ],
      evidence: [
        podsAreNotReady('0/1', 'Both CoreDNS pods keep crashing.'),
        {
          run: COREDNS_LOG,
          shows: 'plugin/loop: Loop',
          note: 'A query that CoreDNS forwarded came back to it.',
        },
        {
          run: `${GET_CONFIG} -o jsonpath='{.data.Corefile}'`,
          shows: 'forward . 127.0.0.53',
          note: 'The upstream is a loopback address.',
        },
      ],
      explanation:
        'On a host with systemd-resolved, `127.0.0.53` is the local stub resolver. A pod has its ' +
        'own loopback interface, so there the same address reaches CoreDNS. At startup, the ' +
        '`loop` plugin sends a query for a random name, and it exits the process if that query ' +
        'keeps coming back. Cluster names failed too, because the same process serves them.\n\n' +
        'The same crash happens with the default Corefile if the kubelet’s `resolvConf` names a ' +
        'file that points at the stub.',
      view: 'network',
      highlight,
      fix: [editCorefile('s,127.0.0.53,/etc/resolv.conf,'), RESTART_COREDNS],
      restart,
      prevention:
        'Never forward to a loopback address. On nodes with systemd-resolved, set the kubelet’s ' +
        '`resolvConf` to `/run/systemd/resolve/resolv.conf`, which lists the real upstream ' +
        'servers.',
      source: { title: 'CoreDNS documentation: loop', url: 'https://coredns.io/plugins/loop/' },
      wrongFixes: [
        {
          run: [editCorefile('/^ *loop$/d'), RESTART_COREDNS],
          verdict: 'refused',
          says: '`loop` plugin',
        },
      ],
      otherFixes: [[editCorefile('s,127.0.0.53,10.0.0.2,'), DELETE_PODS]],
    },
  ],
};
