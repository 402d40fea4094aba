import type { LessonText } from '../steps.ts';

const PKI = '/etc/kubernetes/pki';
const MANIFESTS = '/etc/kubernetes/manifests';
/** Ends the processes itself: a kubelet that restarted after the expiry may stop no pods. */
const STOP = 'while pkill "^(etcd|kube-(api|contr|sched))"; do sleep 5; done';
const RESTART = `systemctl stop kubelet; ${STOP}; systemctl start kubelet`;

export const words: LessonText = {
  id: 'certificates',
  title: 'Issue and renew certificates',
  summary:
    'Issue a certificate for a new user, add a missing SAN, then jump a year ahead and renew ' +
    'the control plane’s expired certificates.',
  minutes: 25,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'authorities',
      title: 'Find the three CAs',
      view: 'architecture',
      highlight: ['cp-1'],
      text: 'List the certificates on `cp-1`, with their CAs and expiry dates.',
      done: 'the three CAs last ten years, but the certificates they signed last only one.',
      hints: [
        'kubeadm reads the certificates on the node where you run it.',
        'Look at the subcommands of `kubeadm certs`.',
        'Run `ssh cp-1 kubeadm certs check-expiration`.',
      ],
      solution: ['ssh cp-1 kubeadm certs check-expiration'],
    },
    {
      id: 'user',
      title: 'Add a user',
      view: 'architecture',
      highlight: ['kube-controller-manager'],
      text:
        'Get a certificate for `kim` through a CertificateSigningRequest, give her group `dev` ' +
        'read access, and list the pods with the context `kim`.',
      done: 'the certificate says who Kim is, and RBAC says what she may do.',
      hints: [
        'You need a key, a request, an approval, a kubeconfig entry and a RoleBinding.',
        '`csr.yaml` is a CertificateSigningRequest that lacks only the encoded request.',
        'Run the commands in the chapter, then `kubectl --context kim get pods`.',
      ],
      solution: [
        'openssl genrsa -out kim.key 2048',
        'openssl req -new -key kim.key -subj /O=dev/CN=kim -out kim.csr',
        'kubectl delete csr/kim rolebinding/dev-view --ignore-not-found',
        'sed "s|REQUEST|$(base64 -w0 kim.csr)|" csr.yaml | kubectl apply -f -',
        'kubectl certificate approve kim',
        "kubectl wait csr/kim --for=jsonpath='{.status.certificate}'",
        "kubectl get csr kim -o jsonpath='{.status.certificate}' | base64 -d > kim.crt",
        'kubectl config set-credentials kim --client-key kim.key --client-certificate kim.crt ' +
          '--embed-certs',
        'kubectl config set-context kim --cluster kubernetes --user kim',
        'kubectl create rolebinding dev-view --clusterrole view --group dev',
        'kubectl --context kim get pods',
      ],
    },
    {
      id: 'san',
      title: 'Add a missing SAN',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text:
        'Make `kubectl --server https://10.0.0.10:6443 get nodes` work with all three API ' +
        'servers, and record the change in the `kubeadm-config` ConfigMap.',
      done: 'every API server’s certificate includes the load balancer’s IP address.',
      hints: [
        'Extra SANs come from `apiServer.certSANs` in kubeadm’s configuration.',
        'On each node, move `apiserver.crt` and `apiserver.key` away so that ' +
          '`kubeadm init phase certs apiserver` creates new ones.',
        'Run the commands in the chapter, in order.',
      ],
      solution: [
        'kubectl -n kube-system get configmap kubeadm-config ' +
          "-o jsonpath='{.data.ClusterConfiguration}' > kubeadm.yaml",
        "sed -i 's/^apiServer: {}/apiServer: {certSANs: [10.0.0.10]}/' kubeadm.yaml",
        "printf '%s\\n' --- 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: InitConfiguration' " +
          "'nodeRegistration: {name: NODE}' 'localAPIEndpoint: {advertiseAddress: ADDRESS}' " +
          '> node.yaml',
        'for n in 1 2 3; do sed "s/NODE/cp-$n/; s/ADDRESS/10.0.0.2$n/" kubeadm.yaml node.yaml | ' +
          'ssh cp-$n "cat > kubeadm.yaml"; done',
        "for n in 1 2 3; do ssh cp-$n 'kubeadm config validate --config kubeadm.yaml && " +
          `mv ${PKI}/apiserver.{crt,key} . && ` +
          "kubeadm init phase certs apiserver --config kubeadm.yaml'; done",
        'ssh cp-1 kubeadm init phase upload-config kubeadm --config kubeadm.yaml',
        'sleep 2; kubectl --server https://10.0.0.10:6443 get nodes',
      ],
    },
    {
      id: 'expire',
      title: 'Let the certificates expire',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text: 'Jump the calendar 366 days ahead. Then try `kubectl`, and `curl` the web server.',
      done: 'nobody can use the API, but the application is still serving.',
      hints: [
        'Use the button in the chapter, or the lab’s clock menu.',
        'The web server is on `worker-1`.',
        'After the jump, run `kubectl get nodes`, then `curl http://worker-1/`.',
      ],
      solution: [
        { kind: 'jump-calendar', days: 366 },
        'sleep 20; kubectl get nodes',
        'curl http://worker-1/',
      ],
    },
    {
      id: 'renew',
      title: 'Renew the certificates',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      text: 'Renew the certificates on all three control-plane nodes, and get `kubectl` working.',
      done: '`kubectl` works again, but the repair isn’t finished.',
      hints: [
        '`kubeadm certs renew` changes only the node that it runs on.',
        'Your own kubeconfig is a copy of `admin.conf`, so its certificate has expired too.',
        'Run `kubeadm certs renew all` on each node, then ' +
          '`scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config` and `kubectl get nodes`.',
      ],
      solution: [
        'for n in 1 2 3; do ssh cp-$n kubeadm certs renew all; done',
        'scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config',
        'sleep 2; kubectl get nodes',
      ],
    },
    {
      id: 'restart',
      title: 'Restart the control plane',
      view: 'architecture',
      highlight: ['kube-controller-manager', 'kube-scheduler'],
      text: 'Restart the four static pods on each control-plane node.',
      done: 'every component is using its new certificate.',
      hints: [
        'Deleting a static pod with `kubectl` doesn’t restart it.',
        'The kubelet stops a static pod when its manifest disappears.',
        `On each node, move the files in \`${MANIFESTS}\` away, wait for the processes to ` +
          'exit and move them back.',
      ],
      solution: [
        `for n in 1 2 3; do ssh cp-$n '${RESTART}'; sleep 30; done`,
        'kubectl -n kube-system get leases',
      ],
    },
    {
      id: 'your-turn',
      title: 'Repair a manual renewal',
      isUnguided: true,
      view: 'architecture',
      highlight: ['cp-2/kube-apiserver'],
      text:
        'After `renew-by-hand.sh`, the API server on `cp-2` keeps crashing. Get it back into ' +
        'the load balancer’s rotation, without changing what etcd trusts.',
      done: 'the certificate hadn’t expired. It was signed by a CA that etcd doesn’t trust.',
      hints: [
        'Which connection is failing? Read the logs with `crictl` on `cp-2`. `kubectl logs` ' +
          'can fail there, because that kubelet depends on the broken API server.',
        '`check-expiration` prints the CA that should have signed each certificate. ' +
          '`openssl x509 -noout -issuer` prints the one that did.',
        'Run `ssh cp-2 kubeadm certs renew apiserver-etcd-client`, then restart the API server ' +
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
};
