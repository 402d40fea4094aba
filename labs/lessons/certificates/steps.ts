import { none, requests, some } from '../../observers/account/facts.ts';
import { findRuns, matches, wasRun } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { answering, doneBy, jumped, outage, type Start } from '../kit/starts/starts.ts';
import {
  advising,
  anyAnswer,
  anyOf,
  apiFails,
  briefly,
  condition,
  declareLab,
  exists,
  goal,
  gone,
  look,
  output,
  provided,
  ran,
  reached,
  request,
  sent,
  shown,
  solutionOf,
  toHost,
  toPod,
  typed,
  type Fact,
  type Since,
  type Step,
} from '../kit/tasks/index.ts';
import {
  checkApproved,
  checkCertificate,
  checkContext,
  checkGroupAccess,
  checkRequest,
  hasContext,
  isIssued,
  onlyAsKim,
  REQUEST,
} from './access.ts';
import {
  checkExpired,
  checkRenewed,
  hello,
  isRejected,
  readyPods,
  RENEWED,
  unexpired,
} from './expiry.ts';
import { isNextYear, isRenewed, MANIFESTS, PKI, YEAR_DAYS } from './pki.ts';
import { checkRepair, checkRestart, RENEW } from './recovery.ts';
import {
  checkCertificates,
  checkDistributed,
  checkDownloaded,
  checkEdited,
  checkNameKept,
  checkUploaded,
  explainAttempt,
  hasTemplate,
  isPrepared,
  onlyByIp,
} from './san.ts';

/** The step of renew-by-hand.sh that breaks the certificate. */
const SIGN_BY_HAND = /openssl x509 .*-out \S*apiserver-etcd-client\.crt/;

/** The script writes the certificate with `-text`, so its issuer is readable in the file. */
const wronglySigned: Start = {
  kind: 'file',
  machine: 'cp-2',
  path: `${PKI}/apiserver-etcd-client.crt`,
  text: 'Issuer: CN = kubernetes',
  line: 'ssh cp-2 bash < renew-by-hand.sh',
  brokenPod: 'kube-apiserver',
};

/** Reads the terminal, because a run of openssl has no output of its own in the program log. */
function checkIssuer({ latestLine }: LabView, { programs }: Since): string | undefined {
  const isTried = programs.some(
    (one) => matches(one, /openssl x509 /) && one.atUs >= (latestLine?.atUs ?? 0),
  );
  if (!isTried) return '';
  return /issuer=|Issuer: /.test(latestLine?.shown() ?? '')
    ? undefined
    : 'That doesn’t show a certificate’s issuer. Run it on a control-plane node, with `-issuer`.';
}

/** Ends the processes itself: a kubelet that restarted after the expiry may stop no pods. */
const STOP = 'while pkill "^(etcd|kube-(api|contr|sched))"; do sleep 5; done';
const RESTART = `systemctl stop kubelet; ${STOP}; systemctl start kubelet`;
/** The restart returns before etcd is back, and going straight on would stop a second member. */
const WAIT =
  'until etcdctl endpoint health --cluster && kubectl --kubeconfig /etc/kubernetes/admin.conf ' +
  '--server https://$(hostname):6443 get --raw /readyz; do sleep 5; done';

const NODES = 'kubectl get nodes';
const HELLO = 'kubectl get deployment hello';
const CREATE_HELLO = 'kubectl create deployment hello --image nginx';

const linesOf = ({ tasks }: Step): string[] =>
  tasks.flatMap(solutionOf).filter((line) => typeof line === 'string');

const renew: Step = {
  id: 'renew',
  title: 'Renew the certificates',
  focus: ['kube-apiserver', 'haproxy', 'pods'],
  highlight: ['kube-apiserver'],
  starts: [jumped(YEAR_DAYS), outage],
  needs: [condition('the calendar a year ahead', ({ scene }) => isNextYear(scene))],
  breaks: /^cp-\d\//,
  essentialAction: 'certs renew',
  asserts: [
    requests('api', 'fails'),
    some('kubeconfig', { isAtFault: true }),
    none('component', { name: 'kube-apiserver', problem: 'cert expired' }),
  ],
  tasks: [
    {
      id: 'renew',
      text: 'Run `kubeadm certs renew all` on each control-plane node.',
      hint: 'It changes only the node that it runs on.',
      ...typed('for n in 1 2 3; do ssh cp-$n kubeadm certs renew all; done', 2),
      marks: ['for the admin to use', 'serving the Kubernetes API'],
      check: reached(checkRenewed, ran({ by: RENEW })),
    },
    {
      id: 'kubectl',
      text: 'Try `kubectl`. Is the error the same?',
      hint: 'List the nodes.',
      command: NODES,
      fails: 'You must be logged in',
      isKeyMoment: true,
      marks: ['You must be logged in'],
      check: isRejected,
      isOptional: true,
    },
    {
      id: 'kubeconfig',
      text: 'Get `kubectl` working.',
      hint: 'Your kubeconfig is a copy of the old `/etc/kubernetes/admin.conf`.',
      command: `scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config; ${NODES}`,
      prints: 'cp-1',
      marks: [],
      check: provided(
        ({ machine }) =>
          machine === 'workstation'
            ? undefined
            : `That ran on \`${machine}\`. Fix it on your workstation.`,
        anyAnswer,
      ),
    },
  ],
  done: '`kubectl` works again, but the repair isn’t finished.',
};

const restart: Step = {
  id: 'restart',
  title: 'Restart the control plane',
  focus: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager', 'haproxy'],
  highlight: ['kube-controller-manager', 'kube-scheduler'],
  starts: [jumped(YEAR_DAYS), doneBy(isRenewed, linesOf(renew)), outage],
  needs: [
    briefly(
      condition(
        'certificates that have expired and been renewed',
        (view) => isNextYear(view.scene) && isRenewed(view),
      ),
    ),
  ],
  breaks: /^cp-\d\//,
  essentialAction: 'pkill',
  asserts: [some('workload', { name: 'hello' }), none('pod', { app: 'hello' })],
  tasks: [
    {
      id: 'create',
      text: 'Create a Deployment `hello` that runs nginx.',
      hint: 'Use `kubectl create deployment`.',
      command: CREATE_HELLO,
      solution: [`kubectl delete deployment hello --ignore-not-found; ${CREATE_HELLO}`, 'sleep 10'],
      marks: [],
      check: briefly(hello),
      isOptional: true,
    },
    {
      id: 'pod',
      text: 'Check whether it gets a pod.',
      hint: 'List the Deployments or the pods.',
      command: HELLO,
      prints: '0/1',
      isKeyMoment: true,
      marks: ['0/1'],
      check: anyOf(
        look('deployments/hello', readyPods),
        sent('get', 'pods/hello-*'),
        sent('get', 'replicasets/hello-*'),
      ),
      isOptional: true,
    },
    {
      id: 'restart',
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
      check: reached(checkRestart),
    },
  ],
  done: 'every component is using its new certificate.',
};

/** Renews the certificates if the reader let them expire before a step that needs the cluster. */
const valid = doneBy(isRenewed, [...linesOf(renew), ...linesOf(restart)]);

const SUBMIT = 'sed "s|REQUEST|$(base64 -w0 kim.csr)|" csr.yaml | kubectl apply -f -';
const AS_KIM = 'kubectl --context kim get pods';
const BIND = 'kubectl create rolebinding dev-view --clusterrole view --group dev';

const subject: Fact = {
  what: 'the name that the request claims',
  shows: /Common Name: +kim|CN ?= ?kim/,
  tip: '`kubectl describe` decodes its subject.',
  formats: ['describe'],
};

const signingRequest: Step = {
  id: 'request',
  edition: 2,
  title: 'Request a user certificate',
  focus: ['kube-apiserver', 'kube-controller-manager', 'haproxy'],
  highlight: ['kube-controller-manager'],
  starts: [valid],
  needs: [unexpired],
  essentialAction: 'certificate approve',
  tasks: [
    {
      id: 'create',
      ...shown(
        'As Kim, create a key and a request',
        'openssl genrsa -out kim.key 2048; openssl req -new -key kim.key -subj ' +
          '/O=dev/CN=kim -out kim.csr',
      ),
      hint: 'The request has only her subject and her public key.',
      marks: [],
      check: reached(checkRequest, ran({ by: /openssl (genrsa|req) / })),
      isOptional: true,
    },
    {
      id: 'submit',
      ...shown('Submit it', SUBMIT),
      hint:
        '`csr.yaml` asks for a client certificate that lasts one day, and `sed` fills in ' +
        'the request.',
      solution: ['kubectl delete csr kim --ignore-not-found', SUBMIT],
      marks: [],
      check: exists(REQUEST),
      isOptional: true,
    },
    {
      id: 'subject',
      text: 'As the administrator, find out whose name the CSR `kim` claims.',
      isSpoiler: true,
      hint: 'Describe it, and read `Subject`.',
      command: 'kubectl describe csr kim',
      prints: 'Common Name',
      isKeyMoment: true,
      marks: ['Common Name:    kim', 'Organization:   dev'],
      check: anyOf(
        look(REQUEST, subject),
        ran({ by: /openssl req (?!.*(-new|kim\.csr)).*-(subject|text)\b/ }),
      ),
      isOptional: true,
    },
    {
      id: 'approve',
      text: 'Approve it.',
      isSpoiler: true,
      hint: 'See what `kubectl certificate` can do.',
      ...typed('kubectl certificate approve kim', 2),
      marks: [],
      check: reached(
        checkApproved,
        ran({
          by: /kubectl certificate /,
          about: [/ approve .*\bkim\b/, 'Approve the CSR `kim`.'],
        }),
      ),
    },
  ],
  done: 'the controller manager signed a certificate for Kim.',
};

const issued = [valid, doneBy(isIssued, linesOf(signingRequest))];

const user: Step = {
  id: 'user',
  title: 'Add a user',
  focus: ['kube-apiserver', 'kube-controller-manager', 'haproxy'],
  keyView: 'apiserver',
  highlight: ['kube-apiserver'],
  inside: 'apiserver',
  starts: issued,
  needs: [
    unexpired,
    condition(
      'an approved CSR named `kim`',
      (view) => isIssued(view) || checkCertificate(view) === undefined,
    ),
  ],
  essentialAction: 'create rolebinding',
  tasks: [
    {
      id: 'save',
      ...shown(
        'Save the certificate',
        "kubectl get csr kim -o jsonpath='{.status.certificate}' | base64 -d > kim.crt",
      ),
      hint: 'The signed certificate is in the CSR’s status.',
      marks: [],
      check: reached(checkCertificate),
      isOptional: true,
    },
    {
      id: 'context',
      ...shown(
        'Add it to your kubeconfig',
        'kubectl config set-credentials kim --client-key kim.key --client-certificate ' +
          'kim.crt --embed-certs; kubectl config set-context kim --cluster ' +
          'kubernetes --user kim',
      ),
      hint: 'A context pairs a cluster with a user.',
      marks: [],
      check: reached(checkContext),
      isOptional: true,
    },
    {
      id: 'forbidden',
      text: 'List the pods with `--context kim`.',
      hint: 'The flag selects her context for one command.',
      command: AS_KIM,
      fails: 'Forbidden',
      isKeyMoment: true,
      marks: ['Forbidden', 'User "kim"'],
      check: provided(
        onlyAsKim,
        output({
          by: /kubectl (get|describe) /,
          what: 'what Kim gets when she lists the pods',
          shows: /User "kim" cannot (list|get) resource "pods"/,
        }),
      ),
      isOptional: true,
    },
    {
      id: 'bind',
      text: 'Give her group, `dev`, read access in this namespace, and try again.',
      isSpoiler: true,
      hint: 'Create a RoleBinding to the ClusterRole `view`, with `--group`.',
      command: `${BIND}; ${AS_KIM}`,
      prints: 'web-1',
      solution: ['kubectl delete rolebinding dev-view --ignore-not-found', `${BIND}; ${AS_KIM}`],
      marks: ['web-1'],
      check: [reached(checkGroupAccess), provided(onlyAsKim, look('pods'))],
    },
  ],
  done: 'the certificate says who Kim is, and RBAC says what she may do.',
};

const BY_IP = 'kubectl --server https://10.0.0.10:6443 get nodes';

const sanConfig: Step = {
  id: 'san-config',
  edition: 2,
  title: 'Find a missing SAN',
  focus: ['kube-apiserver', 'haproxy'],
  highlight: ['lb'],
  starts: [valid],
  needs: [unexpired],
  essentialAction: 'sed -i',
  tasks: [
    {
      id: 'by-ip',
      text: 'List the nodes through the load balancer’s IP address, at `10.0.0.10:6443`.',
      hint: 'Use `--server`, with HTTPS and port 6443.',
      command: BY_IP,
      fails: 'not 10.0.0.10',
      isKeyMoment: true,
      marks: ['not 10.0.0.10'],
      check: output({
        by: /(kubectl|curl) /,
        what: 'the certificate error for that address',
        shows: /not 10\.0\.0\.10\b|no alternative certificate.*10\.0\.0\.10\b/,
        tip: 'Use `--server https://10.0.0.10:6443`, and no other flag.',
      }),
      isOptional: true,
    },
    {
      id: 'download',
      text: 'Find kubeadm’s `ClusterConfiguration` in `kube-system`. Save it as `kubeadm.yaml`.',
      isSpoiler: true,
      hint:
        'It’s a key of the ConfigMap `kubeadm-config`. Print only that key with `-o jsonpath`, ' +
        'as you did for Kim’s certificate.',
      command:
        'kubectl -n kube-system get configmap kubeadm-config -o ' +
        "jsonpath='{.data.ClusterConfiguration}' > kubeadm.yaml",
      marks: [],
      check: reached(checkDownloaded),
    },
    {
      id: 'edit',
      text: 'In `kubeadm.yaml`, give `apiServer` a `certSANs` list with that address.',
      isSpoiler: true,
      highlight: ['kube-apiserver'],
      hint: 'Replace the `{}` after `apiServer` with `{certSANs: [10.0.0.10]}`.',
      command: "sed -i 's/^apiServer: {}/apiServer: {certSANs: [10.0.0.10]}/' kubeadm.yaml",
      marks: [],
      check: reached(checkEdited),
    },
    {
      id: 'template',
      ...shown(
        'Write a template for each node’s own names',
        "printf '%s\\n' --- 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: " +
          "InitConfiguration' 'nodeRegistration: {name: NODE}' 'localAPIEndpoint: " +
          "{advertiseAddress: ADDRESS}' > node.yaml",
      ),
      isSpoiler: true,
      highlight: ['kube-apiserver'],
      hint: 'Select the command to put it in the terminal.',
      marks: [],
      check: reached((view) => (hasTemplate(view) ? undefined : '')),
    },
  ],
  done: 'the configuration has the new SAN, but the certificates don’t yet.',
};

export const lab = declareLab({
  id: 'certificates',
  title: 'Issue and renew certificates',
  summary:
    'Issue a certificate for a new user, add a missing SAN, then jump a year ahead and renew ' +
    'the control plane’s expired certificates.',
  minutes: 55,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'authorities',
      title: 'Find the three CAs',
      focus: ['kube-apiserver', 'etcd', 'haproxy'],
      highlight: ['cp-1'],
      essentialAction: 'check-expiration',
      tasks: [
        {
          id: 'list',
          ...shown(
            'List a control-plane node’s certificates',
            'ssh cp-1 kubeadm certs check-expiration',
          ),
          hint: 'kubeadm reads the certificates on the node where you run it.',
          prints: 'front-proxy-ca',
          isKeyMoment: true,
          marks: ['ca', 'etcd-ca', 'front-proxy-ca'],
          check: output({
            by: /kubeadm .*\bcheck-expiration\b/,
            on: { role: 'control-plane' },
            what: 'the certificates',
            shows: /apiserver|front-proxy|etcd-ca/,
          }),
        },
        {
          id: 'issuer',
          ...shown(
            'See which CA issued one of them',
            `ssh cp-1 openssl x509 -noout -issuer -in ${PKI}/apiserver-etcd-client.crt`,
          ),
          hint: 'The API server presents this certificate to etcd.',
          prints: 'etcd-ca',
          marks: ['etcd-ca'],
          check: reached(checkIssuer),
        },
      ],
      done: 'the three CAs last ten years, but the certificates they signed last only one.',
    },
    signingRequest,
    user,
    {
      id: 'revoke',
      edition: 2,
      title: 'Delete the request',
      focus: ['kube-apiserver', 'kube-controller-manager', 'haproxy'],
      highlight: ['kube-apiserver'],
      keyView: 'apiserver',
      starts: [
        ...issued,
        doneBy(
          (view) =>
            hasContext(view) && wasRun(view, /kubectl .*--context=kim/) && !checkGroupAccess(view),
          linesOf(user),
        ),
      ],
      needs: [unexpired, condition('the context `kim`', hasContext)],
      essentialAction: 'delete csr',
      tasks: [
        {
          id: 'delete',
          text: 'Delete Kim’s CSR.',
          hint: 'Use `kubectl delete csr`.',
          command: 'kubectl delete csr kim',
          marks: [],
          check: gone(REQUEST),
        },
        {
          id: 'try',
          text: 'Check whether her certificate still works.',
          hint: 'List the pods with her context.',
          command: AS_KIM,
          prints: 'web-1',
          isKeyMoment: true,
          marks: ['web-1'],
          check: anyOf(provided(onlyAsKim, anyAnswer), ran({ by: /curl .*kim\.crt/ })),
        },
      ],
      done: 'a certificate stays valid until it expires.',
    },
    sanConfig,
    {
      id: 'san',
      title: 'Add a missing SAN',
      focus: ['kube-apiserver', 'haproxy'],
      highlight: ['kube-apiserver'],
      starts: [valid, doneBy(isPrepared, linesOf(sanConfig))],
      needs: [
        unexpired,
        briefly(condition('`kubeadm.yaml` and `node.yaml` from the previous step', isPrepared)),
      ],
      essentialAction: 'phase certs apiserver',
      tasks: [
        {
          id: 'distribute',
          ...shown(
            'Give each node its configuration',
            'for n in 1 2 3; do sed "s/NODE/cp-$n/; s/ADDRESS/10.0.0.2$n/" kubeadm.yaml ' +
              'node.yaml | ssh cp-$n "cat > kubeadm.yaml"; done',
          ),
          hint: 'It joins the two files, and fills in the node’s name and address.',
          marks: [],
          check: reached(checkDistributed),
          isOptional: true,
        },
        {
          id: 'recreate',
          text: 'Get the new SAN into `apiserver.crt` on all three nodes.',
          hint:
            'Run the phase on one node, and read what it prints. kubeadm only creates a ' +
            `certificate that isn’t in \`${PKI}\` yet.`,
          ...typed(
            "for n in 1 2 3; do ssh cp-$n 'kubeadm config validate --config kubeadm.yaml && " +
              `{ mv ${PKI}/apiserver.{crt,key} .; ` +
              "kubeadm init phase certs apiserver --config kubeadm.yaml; }'; done",
            2,
          ),
          prints: '10.0.0.10',
          marks: ['10.0.0.10'],
          check: advising(
            explainAttempt,
            reached(
              (view) => checkCertificates(view) ?? checkNameKept(view),
              ran({ by: /kubeadm (config validate|init phase certs)/ }),
            ),
          ),
        },
        {
          id: 'upload',
          text: 'Store the configuration in the cluster, for nodes that join later.',
          hint: 'Another phase does that. Look for it in `kubeadm init --help`, on `cp-1`.',
          ...typed('ssh cp-1 kubeadm init phase upload-config kubeadm --config kubeadm.yaml', 2),
          marks: [],
          check: reached(checkUploaded, ran({ by: /kubeadm init phase upload-config/ })),
        },
        {
          id: 'by-ip',
          text: 'Try the IP address again.',
          hint: 'List the nodes with `--server`.',
          command: BY_IP,
          prints: 'Ready',
          isKeyMoment: true,
          marks: [],
          check: provided(onlyByIp, anyAnswer),
        },
      ],
      done: 'every API server’s certificate includes the load balancer’s IP address.',
    },
    {
      id: 'expire',
      title: 'Let the certificates expire',
      focus: ['kube-apiserver', 'haproxy', 'pods'],
      highlight: ['kube-apiserver'],
      starts: [answering],
      essentialAction: 'jump',
      tasks: [
        {
          id: 'jump',
          text: 'Move the lab’s clock 366 days ahead.',
          hint: 'The clock is above the diagram. Under “Calendar”, choose “+366 days”.',
          solution: [{ kind: 'jump-calendar', days: 366 }, 'sleep 20'],
          check: reached(checkExpired),
        },
        {
          id: 'kubectl',
          text: 'Try `kubectl`.',
          hint: 'List the nodes.',
          command: NODES,
          fails: 'certificate has expired',
          marks: ['certificate has expired'],
          check: advising(
            (view) => (isRenewed(view) ? RENEWED : undefined),
            anyOf(apiFails(), isRejected),
          ),
        },
        {
          id: 'curl',
          text: 'Try the web server on `worker-1`.',
          hint: 'Use `curl` with the node’s name.',
          command: 'curl worker-1',
          prints: 'Hello from worker-1',
          isKeyMoment: true,
          marks: ['Hello from worker-1'],
          check: anyOf(
            request({ to: toHost('worker-1', 80) }),
            request({ to: toPod('pods/web-1', 'the pod `web-1`') }),
          ),
        },
      ],
      done: 'nobody can use the API, but the application is still serving.',
    },
    renew,
    restart,
    {
      id: 'your-turn',
      title: 'Repair a manual renewal',
      isUnguided: true,
      highlight: ['cp-2/kube-apiserver'],
      starts: [valid, wronglySigned],
      needs: [briefly(unexpired)],
      breaks: /^cp-\d\//,
      essentialAction: 'certs renew',
      tasks: [
        {
          id: 'script',
          ...shown('Run your teammate’s script', 'ssh cp-2 bash < renew-by-hand.sh'),
          hint: 'Don’t read it yet.',
          check: reached(
            (view) =>
              findRuns(view, SIGN_BY_HAND).some(({ machine }) => machine === 'cp-2')
                ? undefined
                : '',
            ran({ by: SIGN_BY_HAND, on: 'cp-2' }),
          ),
        },
        {
          id: 'repair',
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
            `ssh cp-2 mv ${MANIFESTS}/kube-apiserver.yaml .`,
            'sleep 20',
            `ssh cp-2 mv kube-apiserver.yaml ${MANIFESTS}/`,
            'sleep 30; kubectl -n kube-system get pods -l component=kube-apiserver',
          ],
          check: goal(checkRepair),
        },
      ],
      done: 'the certificate hadn’t expired. It was signed by a CA that etcd doesn’t trust.',
    },
  ],
});

export const { words } = lab;
