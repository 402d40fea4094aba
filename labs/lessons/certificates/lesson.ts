/**
 * Certificates and trust: the reader issues a user certificate, adds a SAN, lets the control
 * plane's certificates expire and renews them. One worker is enough to show that it keeps serving.
 *
 * The checks read certificates from the nodes' disks (pki.ts), so they accept any way of issuing
 * them.
 */
import { stackedTopology, withFiles, withKubeadm } from '../../topology/spec.ts';
import { checklists, ranOnce } from '../kit/checklists/index.ts';
import { added } from '../kit/checklists/tasks.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { ran, wasRun } from '../kit/checks/programs.ts';
import { answering, doneBy, jumped, outage, type Start } from '../kit/starts/starts.ts';
import { expire, isRenewed, renew, restart, YEAR_DAYS, yourTurn } from './expiry.ts';
import { PKI } from './pki.ts';
import { isPrepared, san, sanConfig } from './san.ts';
import { words } from './steps.ts';
import { checkGroupAccess, hasContext, isIssued, request, revoke, user } from './user.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

const linesOf = (step: string): string[] =>
  words.steps.find(({ id }) => id === step)!.solution.filter((line) => typeof line === 'string');

/** Renews the certificates if the reader let them expire before a step that needs the cluster. */
const valid = doneBy(isRenewed, [...linesOf('renew'), ...linesOf('restart')]);
const issued = doneBy(isIssued, linesOf('request'));

/** The script writes the certificate with `-text`, so its issuer is readable in the file. */
const wronglySigned: Start = {
  kind: 'file',
  machine: 'cp-2',
  path: `${PKI}/apiserver-etcd-client.crt`,
  text: 'Issuer: CN = kubernetes',
  line: 'ssh cp-2 bash < renew-by-hand.sh',
  brokenPod: 'kube-apiserver',
};

export const lesson: Lesson = {
  words,
  seed: 'certificates-1',
  topology: withFiles(
    withKubeadm(stackedTopology(3, 1)),
    readFiles('csr.yaml', 'renew-by-hand.sh'),
  ),
  ...checklists(words, {
    authorities: {
      tasks: [
        ranOnce((one) => ran(one, /kubeadm .*\bcheck-expiration\b/)),
        added(ranOnce(({ output }) => /issuer=|Issuer: /.test(output))),
      ],
    },
    request,
    user,
    revoke,
    'san-config': sanConfig,
    san,
    expire,
    renew,
    restart,
    'your-turn': yourTurn,
  }),
  starts: {
    request: [valid],
    user: [valid, issued],
    revoke: [
      valid,
      issued,
      doneBy(
        (view) =>
          hasContext(view) && wasRun(view, /kubectl .*--context=kim/) && !checkGroupAccess(view),
        linesOf('user'),
      ),
    ],
    'san-config': [valid],
    san: [valid, doneBy(isPrepared, linesOf('san-config'))],
    expire: [answering],
    renew: [jumped(YEAR_DAYS), outage],
    restart: [jumped(YEAR_DAYS), doneBy(isRenewed, linesOf('renew')), outage],
    'your-turn': [valid, wronglySigned],
  },
};
