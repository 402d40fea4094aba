/* The steps that give a new user a certificate, and try to take it away again. */
import { wasRun } from '../kit/checks/programs.ts';
import { doneBy } from '../kit/starts/starts.ts';
import {
  anyAnswer,
  anyOf,
  condition,
  exists,
  gone,
  look,
  output,
  provided,
  ran,
  reached,
  shown,
  typed,
  type Fact,
  type Step,
} from '../kit/tasks/index.ts';
import { checkApproved, checkCertificate, checkContext, checkGroupAccess } from './access.ts';
import { checkRequest, hasContext, isIssued, onlyAsKim, REQUEST } from './access.ts';
import { linesOf, unexpired, valid } from './expiry.ts';

const SUBMIT = 'sed "s|REQUEST|$(base64 -w0 kim.csr)|" csr.yaml | kubectl apply -f -';
const AS_KIM = 'kubectl --context kim get pods';
const BIND = 'kubectl create rolebinding dev-view --clusterrole view --group dev';

const subject: Fact = {
  what: 'the name that the request claims',
  shows: /Common Name: +kim|CN ?= ?kim/,
  tip: '`kubectl describe` decodes its subject.',
  formats: ['describe'],
};

export const signingRequest: Step = {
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

export const user: Step = {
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

export const revoke: Step = {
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
};
