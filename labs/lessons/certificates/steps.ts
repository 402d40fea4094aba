import { findRuns, matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import type { Start } from '../kit/starts/starts.ts';
import {
  briefly,
  declareLab,
  goal,
  output,
  ran,
  reached,
  shown,
  type Since,
} from '../kit/tasks/index.ts';
import { expire, renew, restart, unexpired, valid } from './expiry.ts';
import { MANIFESTS, PKI } from './pki.ts';
import { checkRepair } from './recovery.ts';
import { san, sanConfig } from './san.ts';
import { revoke, signingRequest, user } from './user.ts';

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
          isAdded: true,
        },
      ],
      done: 'the three CAs last ten years, but the certificates they signed last only one.',
    },
    signingRequest,
    user,
    revoke,
    sanConfig,
    san,
    expire,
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
            `ssh cp-2 'mv ${MANIFESTS}/kube-apiserver.yaml .; sleep 20; ` +
              `mv kube-apiserver.yaml ${MANIFESTS}/'`,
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
