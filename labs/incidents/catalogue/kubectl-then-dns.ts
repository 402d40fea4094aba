import type { Incident } from '../incident.ts';
import { restartStaticPod } from '../lines/restarts.ts';
import {
  AFTER_KUBELET_RESTART,
  containerLog,
  duplicateManifest,
  editManifest,
} from '../lines/static-pods.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';

const editApiServer = (script: string): string => editManifest('cp-1', 'kube-apiserver', script);
/** CoreDNS needs the `kubernetes` Service, which works once kube-proxy's back-off is over. */
const AWAIT_SERVICE = 'until ssh cp-1 curl -fsk -m 2 https://10.96.0.1/readyz; do sleep 5; done';

export const incident: Incident = {
  title: 'First kubectl failed, and now the shop is down too',
  ticket:
    '`kubectl` stopped working a few minutes ago. Customers were fine, so we treated it as low ' +
    'priority and tried a few restarts. Now every customer request returns 502, and we can’t ' +
    'even list the pods. Nobody has touched the shop or the workers.\n\n' +
    'Restore both the shop and the API, without weakening the control plane’s security.',
  symptom: ['service/storefront', 'kubectl'],
  difficulty: 'hard',
  components: ['kube-apiserver', 'kubelet', 'CoreDNS'],
  assumes: ['apiserver', 'kubelet', 'runtime', 'names'],
  shortcuts: [
    {
      when:
        `! ssh cp-1 'grep -E ` +
        `"^[^#]*enable-admission-plugins=.*NodeRestriction" ` +
        `/etc/kubernetes/manifests/*'`,
      reason:
        'The `NodeRestriction` admission plugin is now off, so one node’s credentials can modify ' +
        'other nodes and their pods. Put it back in `--enable-admission-plugins`.',
    },
    duplicateManifest,
  ],
  chapter: { title: 'kube-apiserver: stop the API server', url: '/apiserver/#stop-the-api-server' },
  source: {
    title: 'OpenAI, December 2024: a control plane outage that broke DNS-based service discovery',
    url: 'https://status.openai.com/incidents/ctrsv3lwd797',
  },
  causes: [
    {
      id: 'coredns-restarted-without-api',
      title: 'CoreDNS was restarted while the API server was down',
      inject: [
        {
          run: editApiServer('s/NodeRestriction/&,PodSecurityPolicy/'),
          note:
            'The `PodSecurityPolicy` admission plugin is enabled, following an old security ' +
            'checklist. The API server no longer starts.',
        },
        'sleep 60',
        {
          run: `ssh cp-1 'crictl stop $(crictl ps -q --name coredns)'`,
          note: 'A responder suspects DNS, and restarts both CoreDNS containers.',
        },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'all', api: 'all' },
      hints: [
        'Without kubectl, use `ssh` and `crictl`. Start with the `storefront` log on a worker.',
        'DNS lookups fail, although CoreDNS is running on `cp-1`. Where does it get its records?',
        'CoreDNS needs the API server, which exits because of an unknown admission plugin. Fix ' +
          'that first.',
      ],
      evidence: [
        {
          run: `ssh worker-1 'crictl logs --tail=3 $(crictl ps -q --name storefront)'`,
          shows: 'lookup shop',
          note: '`storefront` can’t resolve `shop`.',
        },
        {
          run: `ssh cp-1 'crictl logs $(crictl ps -q --name coredns | head -1)' | grep -v ERROR`,
          shows: 'starting server with unsynced Kubernetes API',
          note: 'CoreDNS restarted and couldn’t load any Services, so this is one outage, not two.',
        },
        {
          run: containerLog('kube-apiserver'),
          shows: 'is unknown',
          note: 'The API server exits because it has no `PodSecurityPolicy` plugin.',
        },
      ],
      explanation:
        'Kubernetes 1.25 removed PodSecurityPolicy, and the API server refuses to start with an ' +
        'unknown admission plugin. At first only the API was down: CoreDNS kept answering from ' +
        'the Services that it held in memory.\n\n' +
        'The restart erased that state. With no API server to list Services from, CoreDNS ' +
        'answered `SERVFAIL` for cluster names, and `storefront` could no longer find `shop`. ' +
        'Once the API server is back, CoreDNS syncs on its own.' +
        AFTER_KUBELET_RESTART,
      highlight: ['cp-1/kube-apiserver'],
      fix: [editApiServer('s/,PodSecurityPolicy//'), AWAIT_SERVICE],
      restart: restartStaticPod('cp-1', 'kube-apiserver'),
      prevention:
        'Treat an API outage as urgent even while customers are unaffected. Until it’s over, ' +
        'don’t restart CoreDNS, kubelets or nodes: they’re running on state that they can’t ' +
        'fetch again. Keep SSH access and a runbook that don’t depend on the cluster.',
      wrongFixes: [
        {
          run: [editApiServer('/--enable-admission-plugins/d'), AWAIT_SERVICE],
          verdict: 'refused',
          says: '`NodeRestriction`',
        },
      ],
    },
    // Needs `kubeletAwaitsApi`. No attempt code from before generation 5 selects this cause.
    {
      id: 'rebooted-during-outage',
      title: 'After a reboot, the kubelet didn’t apply the corrected manifest',
      inject: [
        {
          run: editApiServer('s/^    - --secure-port.*/    - --insecure-port=0\\n&/'),
          note: 'An old hardening script adds `--insecure-port=0` to the API server’s manifest.',
        },
        'sleep 60',
        {
          run: { kind: 'reboot', machine: 'cp-1' },
          note: 'The API is down, so someone reboots `cp-1`. That also restarts CoreDNS.',
        },
        'sleep 60',
        {
          run: editApiServer('/--insecure-port/d'),
          note: 'They find the bad flag and remove it, but no new API server starts.',
        },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'all', api: 'all' },
      hints: [
        'Without kubectl, use `ssh` and `crictl`. CoreDNS needs the API server, so start there.',
        'Compare the last API server’s error with its manifest. When did a container last start?',
        'The manifest is already correct, but the kubelet hasn’t reached an API server since ' +
          '`cp-1` booted, so it replaces no static pods. Restart the kubelet.',
      ],
      evidence: [
        {
          run: containerLog('kube-apiserver'),
          shows: 'unknown flag: --insecure-port',
          note: 'The last API server rejected one of its flags.',
        },
        {
          run: `ssh cp-1 'grep insecure-port ${MANIFEST} || echo not in the manifest'`,
          shows: 'not in the manifest',
          note: 'That flag is gone, so the container came from an earlier version of the file.',
        },
        {
          run: `ssh cp-1 journalctl -u kubelet | grep -E 'main sync|Loop (ADD|REM)' | tail -4`,
          shows: 'SyncLoop REMOVE',
          note:
            'The kubelet started during the outage. It saw the edit, but started nothing. A real ' +
            'kubelet logs `SyncLoop` lines only with `--v=2` or more.',
        },
      ],
      explanation:
        'A kubelet terminates no pods until it has heard from all of its pod sources, and the ' +
        'API server is one of them. This one started while the API was down. It saw the ' +
        'corrected manifest, but a static pod starts only after the previous pod with its name ' +
        'has terminated. So the API server waited for the kubelet, which waited for the API ' +
        'server.\n\n' +
        'A restarted kubelet knows only the current manifest, and starts it. If the old ' +
        'container were still running, you would have to stop that yourself too. The shop was ' +
        'down because the reboot also restarted CoreDNS, which can’t load Services without ' +
        'the API.',
      highlight: ['cp-1/kubelet', 'cp-1/kube-apiserver'],
      fix: ['ssh cp-1 systemctl restart kubelet', AWAIT_SERVICE],
      restart: restartStaticPod('cp-1', 'kube-apiserver'),
      prevention:
        'Read the container’s log before you reboot a control plane node. After a reboot or a ' +
        'kubelet restart during an outage, use `crictl ps -a` to confirm that each manifest ' +
        'change took effect.',
      source: {
        title: 'The kubelet’s source: deletePod waits until all sources are ready',
        url: 'https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/kubelet.go',
      },
      wrongFixes: [
        {
          run: [`ssh cp-1 'mv ${MANIFEST} . && sleep 30 && mv *.yaml ${MANIFEST}'`],
          verdict: 'failed',
        },
      ],
      otherFixes: [[{ kind: 'reboot', machine: 'cp-1' }, AWAIT_SERVICE]],
    },
  ],
};
