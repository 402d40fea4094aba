/* The steps from empty hosts to a cluster of one node. */
import { countServing } from '../kit/checks/checks.ts';
import { matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  anyOf,
  look,
  output,
  ran,
  reached,
  shown,
  waiting,
  type Fact,
  type Miss,
  type Step,
} from '../kit/tasks/index.ts';
import { CONFIGURE_BALANCER, COPY_KUBECONFIG, INIT, install, NODES, waitFor } from './commands.ts';
import { countBackends, findMissingFlag, hasJoined, hasKubeconfig } from './progress.ts';
import { hasNetworkPlugin, hasPackages, isNodeReady } from './progress.ts';
import { initialized, prepared, starts } from './starts.ts';

const NO_NETWORK = /NetworkPluginNotReady|cni plugin not initialized/;

const whyNotReady: Fact = {
  what: 'why it isn’t ready',
  shows: NO_NETWORK,
  tip: 'Read the message of its `Ready` condition.',
};

const readsExample = anyOf(
  output({
    by: /(cat|tail|head|grep|sed|awk) /,
    on: 'lb',
    about: [/kubernetes\.cfg\.example/, 'That’s another file. Read `kubernetes.cfg.example`.'],
    what: 'the API servers that it lists',
    shows: /server cp-\d/,
    tip: 'They’re at the end.',
  }),
  ran({ by: /(less|more|vim?|view|nano) .*kubernetes\.cfg\.example/, on: 'lb' }),
);

export const packages: Step = {
  id: 'packages',
  title: 'Install the packages',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['cp-1/kubelet'],
  essentialAction: 'apt-get install',
  tasks: [
    {
      id: 'install',
      ...shown(
        'Install and hold the Kubernetes packages on four hosts',
        install('cp-1', 'cp-2', 'cp-3', 'worker-1'),
      ),
      hint: 'Select the command to put it in the terminal.',
      prints: 'set on hold',
      marks: [],
      check: reached(checkPackages),
    },
    {
      id: 'log',
      text: 'The kubelet on `cp-1` keeps restarting. Find out why.',
      hint: 'It’s a systemd service, so `journalctl -u kubelet` has its log.',
      command: 'ssh cp-1 journalctl -u kubelet -n 5',
      prints: 'config.yaml',
      isKeyMoment: true,
      marks: ['failed to load kubelet config file'],
      check: output({
        by: /journalctl\b|systemctl status /,
        on: 'cp-1',
        what: 'why the kubelet exits',
        shows: /config\.yaml/,
        tip: 'Read the last lines of its log.',
      }),
      isAdded: true,
    },
  ],
  done: 'each host has a kubelet, which keeps restarting until kubeadm configures it.',
};

export const balancer: Step = {
  id: 'balancer',
  title: 'Set up the load balancer',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['lb'],
  essentialAction: 'haproxy.cfg',
  tasks: [
    {
      id: 'read',
      text: 'On `lb`, read `/etc/haproxy/kubernetes.cfg.example`.',
      hint: 'Use `ssh` and `cat`.',
      command: 'ssh lb tail -n 17 /etc/haproxy/kubernetes.cfg.example',
      prints: 'cp-3',
      // Spaced so that the article leaves out none of these lines.
      marks: ['default_backend', 'GET uri /healthz', '10.0.0.21:6443 check'],
      check: readsExample,
      isOptional: true,
    },
    {
      id: 'configure',
      text: 'Make HAProxy use it. Its configuration file is `haproxy.cfg`, in the same folder.',
      hint: 'Copy the example over it, then restart the service `haproxy`.',
      command: CONFIGURE_BALANCER,
      isKeyMoment: true,
      marks: [],
      check: reached(checkBalancer),
    },
  ],
  done: '`lb:6443` accepts connections, though it has no API server to send them to yet.',
};

export const init: Step = {
  id: 'init',
  title: 'Initialize the first node',
  focus: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager', 'haproxy'],
  highlight: ['cp-1'],
  starts: starts.init,
  needs: prepared,
  essentialAction: 'kubeadm init',
  tasks: [
    {
      id: 'key',
      ...shown('Generate a certificate key', INIT[0]!),
      hint: 'It’s kept in the shell variable `key`.',
      marks: [],
      check: reached(checkKey),
    },
    {
      id: 'init',
      ...shown('Initialize `cp-1`', INIT[1]!),
      hint: 'Select the command to put it in the terminal.',
      prints: 'initialized successfully',
      marks: [
        'Generating "ca" certificate',
        'Writing "admin.conf"',
        'Creating static Pod manifest',
        'Applied essential addon',
      ],
      check: reached(checkInit, ran({ by: /kubeadm init(?! phase)/, on: 'cp-1' })),
    },
    {
      id: 'kubeconfig',
      text: 'Create `~/.kube`, and copy `cp-1`’s `/etc/kubernetes/admin.conf` there as `config`.',
      hint: 'Use `mkdir`, then `scp`.',
      command: COPY_KUBECONFIG,
      marks: [],
      check: reached(checkKubeconfig),
    },
    {
      id: 'list',
      text: 'List the nodes.',
      hint: 'Use `kubectl get`.',
      command: NODES,
      prints: 'NotReady',
      isKeyMoment: true,
      marks: ['NotReady'],
      check: look('nodes'),
    },
  ],
  done: 'the control plane is running on `cp-1`, and `kubectl` reaches it through `lb`.',
};

export const network: Step = {
  id: 'network',
  title: 'Install a CNI plugin',
  focus: ['kube-apiserver', 'etcd', 'haproxy'],
  highlight: ['cp-1'],
  culprit: 'CNI',
  starts: starts.network,
  needs: [initialized],
  essentialAction: 'cni.yaml',
  tasks: [
    {
      id: 'why',
      text: 'Find out why `cp-1` isn’t `Ready`.',
      hint: 'Describe the Node, and read its `Ready` condition.',
      command: "kubectl describe node cp-1 | grep -o 'Network plugin.*'",
      prints: 'cni plugin not initialized',
      isKeyMoment: true,
      marks: ['cni plugin not initialized'],
      check: anyOf(
        look('nodes/cp-1', whyNotReady),
        output({ by: /journalctl\b/, on: 'cp-1', what: whyNotReady.what, shows: NO_NETWORK }),
      ),
      isOptional: true,
    },
    {
      id: 'apply',
      text: 'Fix that with `cni.yaml`.',
      isSpoiler: true,
      hint: 'Apply it, and give the node a few seconds.',
      command: 'kubectl apply -f cni.yaml',
      waitSeconds: 10,
      solution: ['kubectl apply -f cni.yaml', waitFor('cp-1')],
      marks: [],
      check: reached(checkNetwork, ran({ by: /kubectl (apply|create) / })),
    },
  ],
  done: '`cp-1` is `Ready`, so pods that need the pod network can start.',
};

function checkPackages(view: LabView): string | undefined {
  const hosts = ['cp-1', 'cp-2', 'cp-3', 'worker-1'];
  const missing = hosts.find((host) => !hasPackages(view, host));
  if (!hosts.some((host) => hasPackages(view, host))) return '';
  if (missing) return `\`${missing}\` doesn’t have all three packages.`;
  const unheld = hosts.find((host) => !hasPackages(view, host, 'hold'));
  return unheld && `The packages on \`${unheld}\` aren’t on hold.`;
}

function checkBalancer(view: LabView): string | undefined {
  if (countBackends(view.scene) >= 3) return undefined;
  const isCopied = view.file?.('lb', '/etc/haproxy/haproxy.cfg')?.includes('cp-3');
  if (isCopied) return 'HAProxy hasn’t read the new file. Restart it.';
  const last = view.programs.findLast((one) => matches(one, /(cp|mv|systemctl re\w+) /));
  return last?.machine === 'lb'
    ? '`/etc/haproxy/haproxy.cfg` doesn’t list the API servers yet.'
    : '';
}

/** `kubeadm init` makes up a key if it's given none. */
function checkKey(view: LabView): string | undefined {
  const hasKey = view.programs.some(
    (one) => one.code === 0 && matches(one, /kubeadm certs certificate-key/),
  );
  return hasKey || hasJoined(view, 'cp-1') ? undefined : '';
}

function checkInit(view: LabView): string | Miss | undefined {
  if (!hasJoined(view, 'cp-1')) return '';
  const flag = findMissingFlag(view);
  if (flag) return `\`kubeadm init\` ran without \`${flag}\`. Reset \`cp-1\` and try again.`;
  const isUp = countServing(view.scene, 'kube-apiserver') > 0;
  return isUp ? undefined : waiting('The API server isn’t ready.');
}

function checkKubeconfig(view: LabView): string | undefined {
  if (hasKubeconfig(view)) return undefined;
  const names = view.list?.('workstation', '/root/.kube') ?? [];
  if (names.includes('config')) return '`~/.kube/config` isn’t `cp-1`’s current `admin.conf`.';
  if (names.includes('admin.conf')) return 'kubectl reads `~/.kube/config`, so rename the file.';
  return view.file?.('cp-1', '/root/.kube/config')
    ? 'That set up `kubectl` on `cp-1`. Copy the file to your workstation too, with `scp`.'
    : '';
}

function checkNetwork(view: LabView): string | Miss | undefined {
  if (isNodeReady(view, 'cp-1')) return undefined;
  return hasNetworkPlugin(view) ? waiting() : '';
}
