import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const PKI = '/etc/kubernetes/pki';
const MANIFESTS = '/etc/kubernetes/manifests';
/** Ends the processes itself: a kubelet that restarted after the expiry may stop no pods. */
const STOP = 'while pkill "^(etcd|kube-(api|contr|sched))"; do sleep 5; done';
const RESTART = `systemctl stop kubelet; ${STOP}; systemctl start kubelet`;
/** The restart returns before etcd is back, and going straight on would stop a second member. */
const WAIT =
  'until etcdctl endpoint health --cluster && kubectl --kubeconfig /etc/kubernetes/admin.conf ' +
  '--server https://$(hostname):6443 get --raw /readyz; do sleep 5; done';

const SUBMIT = 'sed "s|REQUEST|$(base64 -w0 kim.csr)|" csr.yaml | kubectl apply -f -';
const AS_KIM = 'kubectl --context kim get pods';
const BIND = 'kubectl create rolebinding dev-view --clusterrole view --group dev';
const BY_IP = 'kubectl --server https://10.0.0.10:6443 get nodes';
const NODES = 'kubectl get nodes';
const HELLO = 'kubectl get deployment hello';
const CREATE_HELLO = 'kubectl create deployment hello --image nginx';

export const words: LessonText = {
  id: 'certificates',
  title: 'Issue and renew certificates',
  summary:
    'Issue a certificate for a new user, add a missing SAN, then jump a year ahead and renew ' +
    'the control plane’s expired certificates.',
  minutes: 50,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'authorities',
      title: 'Find the three CAs',
      highlight: ['cp-1'],
      tasks: [
        {
          ...shown(
            'List a control-plane node’s certificates',
            'ssh cp-1 kubeadm certs check-expiration',
          ),
          hint: 'kubeadm reads the certificates on the node where you run it.',
          prints: 'front-proxy-ca',
        },
        {
          ...shown(
            'See which CA issued one of them',
            `ssh cp-1 openssl x509 -noout -issuer -in ${PKI}/apiserver-etcd-client.crt`,
          ),
          hint: 'The API server presents this certificate to etcd.',
          prints: 'etcd-ca',
        },
      ],
      done: 'the three CAs last ten years, but the certificates they signed last only one.',
    }),
    checklistStep({
      id: 'request',
      edition: 2,
      title: 'Request a user certificate',
      highlight: ['kube-controller-manager'],
      tasks: [
        {
          ...shown(
            'As Kim, create a key and a request',
            'openssl genrsa -out kim.key 2048; openssl req -new -key kim.key -subj ' +
              '/O=dev/CN=kim -out kim.csr',
          ),
          hint: 'The request has only her subject and her public key.',
        },
        {
          ...shown('Submit it', SUBMIT),
          hint:
            '`csr.yaml` asks for a client certificate that lasts one day, and `sed` fills in ' +
            'the request.',
          solution: ['kubectl delete csr kim --ignore-not-found', SUBMIT],
        },
        {
          text: 'As the administrator, find out whose name the CSR `kim` claims.',
          isSpoiler: true,
          hint: 'Describe it, and read `Subject`.',
          command: 'kubectl describe csr kim',
          prints: 'Common Name',
        },
        {
          text: 'Approve it.',
          isSpoiler: true,
          hint: 'See what `kubectl certificate` can do.',
          ...typed('kubectl certificate approve kim', 2),
        },
      ],
      done: 'the controller manager signed a certificate for Kim.',
    }),
    checklistStep({
      id: 'user',
      title: 'Add a user',
      highlight: ['kube-apiserver'],
      inside: 'apiserver',
      tasks: [
        {
          ...shown(
            'Save the certificate',
            "kubectl get csr kim -o jsonpath='{.status.certificate}' | base64 -d > kim.crt",
          ),
          hint: 'The signed certificate is in the CSR’s status.',
        },
        {
          ...shown(
            'Add it to your kubeconfig',
            'kubectl config set-credentials kim --client-key kim.key --client-certificate ' +
              'kim.crt --embed-certs; kubectl config set-context kim --cluster ' +
              'kubernetes --user kim',
          ),
          hint: 'A context pairs a cluster with a user.',
        },
        {
          text: 'List the pods with `--context kim`.',
          hint: 'The flag selects her context for one command.',
          command: AS_KIM,
          fails: 'Forbidden',
        },
        {
          text: 'Give her group, `dev`, read access in this namespace, and try again.',
          isSpoiler: true,
          hint: 'Create a RoleBinding to the ClusterRole `view`, with `--group`.',
          command: `${BIND}; ${AS_KIM}`,
          prints: 'web-1',
          solution: [
            'kubectl delete rolebinding dev-view --ignore-not-found',
            `${BIND}; ${AS_KIM}`,
          ],
        },
      ],
      done: 'the certificate says who Kim is, and RBAC says what she may do.',
    }),
    checklistStep({
      id: 'revoke',
      edition: 2,
      title: 'Delete the request',
      highlight: ['kube-apiserver'],
      inside: 'apiserver',
      tasks: [
        {
          text: 'Delete Kim’s CSR.',
          hint: 'Use `kubectl delete csr`.',
          command: 'kubectl delete csr kim',
        },
        {
          text: 'Check whether her certificate still works.',
          hint: 'List the pods with her context.',
          command: AS_KIM,
          prints: 'web-1',
        },
      ],
      done: 'a certificate stays valid until it expires.',
    }),
    checklistStep({
      id: 'san-config',
      edition: 2,
      title: 'Find a missing SAN',
      highlight: ['kube-apiserver'],
      tasks: [
        {
          text: 'List the nodes through the load balancer’s IP address, at `10.0.0.10:6443`.',
          hint: 'Use `--server`, with HTTPS and port 6443.',
          command: BY_IP,
          fails: 'not 10.0.0.10',
        },
        {
          ...shown(
            'Download kubeadm’s configuration',
            'kubectl -n kube-system get configmap kubeadm-config -o ' +
              "jsonpath='{.data.ClusterConfiguration}' > kubeadm.yaml",
          ),
          hint: 'kubeadm keeps it in a ConfigMap.',
        },
        {
          text: 'In `kubeadm.yaml`, give `apiServer` a `certSANs` list with that address.',
          hint: 'Replace the `{}` after `apiServer` with `{certSANs: [10.0.0.10]}`.',
          command: "sed -i 's/^apiServer: {}/apiServer: {certSANs: [10.0.0.10]}/' kubeadm.yaml",
        },
        {
          ...shown(
            'Write a template for each node’s own names',
            "printf '%s\\n' --- 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: " +
              "InitConfiguration' 'nodeRegistration: {name: NODE}' 'localAPIEndpoint: " +
              "{advertiseAddress: ADDRESS}' > node.yaml",
          ),
          hint: 'Select the command to put it in the terminal.',
        },
      ],
      done: 'the configuration has the new SAN, but the certificates don’t yet.',
    }),
    checklistStep({
      id: 'san',
      title: 'Add a missing SAN',
      highlight: ['kube-apiserver'],
      tasks: [
        {
          ...shown(
            'Give each node its configuration',
            'for n in 1 2 3; do sed "s/NODE/cp-$n/; s/ADDRESS/10.0.0.2$n/" kubeadm.yaml ' +
              'node.yaml | ssh cp-$n "cat > kubeadm.yaml"; done',
          ),
          hint: 'It joins the two files, and fills in the node’s name and address.',
        },
        {
          ...shown(
            'Recreate the certificates',
            "for n in 1 2 3; do ssh cp-$n 'kubeadm config validate --config kubeadm.yaml && " +
              `mv ${PKI}/apiserver.{crt,key} . && ` +
              "kubeadm init phase certs apiserver --config kubeadm.yaml'; done",
          ),
          hint:
            'kubeadm only creates a certificate that isn’t there, so the old one is ' +
            'moved aside.',
          prints: '10.0.0.10',
        },
        {
          ...shown(
            'Store the configuration for future nodes',
            'ssh cp-1 kubeadm init phase upload-config kubeadm --config kubeadm.yaml',
            2,
          ),
          hint: 'This updates the `kubeadm-config` ConfigMap.',
        },
        {
          text: 'Try the IP address again.',
          hint: 'List the nodes with `--server`.',
          command: BY_IP,
          prints: 'Ready',
        },
      ],
      done: 'every API server’s certificate includes the load balancer’s IP address.',
    }),
    checklistStep({
      id: 'expire',
      title: 'Let the certificates expire',
      highlight: ['kube-apiserver'],
      tasks: [
        {
          text: 'Open the lab’s clock, and jump 366 days ahead.',
          hint: 'The clock is above the diagram. Under “Calendar”, choose “+366 days”.',
          solution: [{ kind: 'jump-calendar', days: 366 }, 'sleep 20'],
        },
        {
          text: 'Try `kubectl`.',
          hint: 'List the nodes.',
          command: NODES,
          fails: 'certificate has expired',
        },
        {
          text: 'Try the web server on `worker-1`.',
          hint: 'Use `curl` with the node’s name.',
          command: 'curl worker-1',
          prints: 'Hello from worker-1',
        },
      ],
      done: 'nobody can use the API, but the application is still serving.',
    }),
    checklistStep({
      id: 'renew',
      title: 'Renew the certificates',
      highlight: ['kube-apiserver'],
      tasks: [
        {
          text: 'Run `kubeadm certs renew all` on each control-plane node.',
          hint: 'It changes only the node that it runs on.',
          ...typed('for n in 1 2 3; do ssh cp-$n kubeadm certs renew all; done', 2),
        },
        {
          text: 'Try `kubectl`. Is the error the same?',
          hint: 'List the nodes.',
          command: NODES,
          fails: 'You must be logged in',
        },
        {
          text: 'Get `kubectl` working.',
          hint: 'Your kubeconfig is a copy of the old `/etc/kubernetes/admin.conf`.',
          command: `scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config; ${NODES}`,
          prints: 'cp-1',
        },
      ],
      done: '`kubectl` works again, but the repair isn’t finished.',
    }),
    checklistStep({
      id: 'restart',
      title: 'Restart the control plane',
      highlight: ['kube-controller-manager', 'kube-scheduler'],
      tasks: [
        {
          text: 'Create a Deployment `hello` that runs nginx.',
          hint: 'Use `kubectl create deployment`.',
          command: CREATE_HELLO,
          solution: [
            `kubectl delete deployment hello --ignore-not-found; ${CREATE_HELLO}`,
            'sleep 10',
          ],
        },
        {
          text: 'Check whether it gets a pod.',
          hint: 'List the Deployments or the pods.',
          command: HELLO,
          prints: '0/1',
        },
        {
          text:
            'Restart all four static pods on each control-plane node. Let etcd and the API ' +
            'server recover before you move to the next node.',
          isSpoiler: true,
          hint:
            `Move the files in \`${MANIFESTS}\` away, wait about 30 seconds for the processes ` +
            'to exit, and move them back. Go on once `etcdctl endpoint health --cluster` shows ' +
            'three healthy members, and that node’s API server is ready.',
          waitSeconds: 30,
          solution: [
            `for n in 1 2 3; do ssh cp-$n '${RESTART}'; ` +
              `timeout 180 ssh cp-$n '${WAIT}' || break; done`,
            'sleep 30',
          ],
        },
      ],
      done: 'every component is using its new certificate.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Repair a manual renewal',
      isUnguided: true,
      highlight: ['cp-2/kube-apiserver'],
      tasks: [
        {
          ...shown('Run your teammate’s script', 'ssh cp-2 bash < renew-by-hand.sh'),
          hint: 'Don’t read it yet.',
        },
        {
          text: 'Get all three API servers ready again, without weakening the cluster’s security.',
          hint:
            'Which connection is failing? Read the logs with `crictl` on `cp-2`. `kubectl ' +
            'logs` can fail there, because that kubelet depends on the broken API server.',
          moreHints: [
            '`check-expiration` prints the CA that should have signed each certificate. ' +
              '`openssl x509 -noout -issuer` prints the one that did.',
            'Run `ssh cp-2 kubeadm certs renew apiserver-etcd-client`, then restart ' +
              'the API server ' +
              'there or wait for the kubelet’s next attempt.',
          ],
          solution: [
            `ssh cp-2 openssl x509 -noout -issuer -in ${PKI}/apiserver-etcd-client.crt`,
            'ssh cp-2 kubeadm certs renew apiserver-etcd-client',
            `ssh cp-2 'mv ${MANIFESTS}/kube-apiserver.yaml .; sleep 20; ` +
              `mv kube-apiserver.yaml ${MANIFESTS}/'`,
            'sleep 30; kubectl -n kube-system get pods -l component=kube-apiserver',
          ],
        },
      ],
      done: 'the certificate hadn’t expired. It was signed by a CA that etcd doesn’t trust.',
    }),
  ],
};
