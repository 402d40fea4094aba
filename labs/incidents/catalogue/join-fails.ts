import { stackedTopology, withKubeadm } from '../../topology/spec.ts';
import type { Change, Incident } from '../incident.ts';
import { failoverDrill, redundancy } from '../lines/high-availability.ts';
import { holds } from '../lines/objects.ts';
import { disabledKubelet } from '../lines/restarts.ts';

const LOG = '/var/log/kubeadm-join.log';
const CONFIG = '/root/join.yaml';
const readLog = `ssh cp-3 tail -n 4 ${LOG}`;
const uploadCerts = 'ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1';
const removeMember =
  'ssh cp-1 "etcdctl member remove \\$(etcdctl member list | grep \', cp-3, \' | cut -d, -f1)"';

function joinWithNewToken(tokenFlags = ''): string {
  const join = `ssh cp-1 kubeadm token create --print-join-command ${tokenFlags}`.trim();
  return `ssh cp-3 $(${join}) --control-plane --certificate-key $(${uploadCerts})`;
}

const reinstall: Change = {
  run:
    "ssh cp-3 'kubeadm reset -f --skip-phases remove-etcd-member && " +
    "rm -rf /var/lib/etcd /var/log/pods/* /root/.kube' && sleep 10 && kubectl delete node cp-3",
  note: '`cp-3` is reinstalled after a disk failure, and its Node object is deleted.',
};

const removedProperly: Change = { run: removeMember, note: 'Its etcd member is removed.' };

/** Writes the provisioning job's file. In a join command, `$5` is the token and `$7` the hash. */
const writeConfig = (
  hash = '$7',
): string => `set -- $(ssh cp-1 kubeadm token create --print-join-command)
ssh cp-3 'cat > ${CONFIG}' <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  bootstrapToken:
    apiServerEndpoint: lb:6443
    token: $5
    caCertHashes:
    - ${hash}
controlPlane:
  certificateKey: $(${uploadCerts})
timeouts:
  discovery: 30s
  etcdAPICall: 20s
  tlsBootstrap: 45s
END`;

const runJoin: Change = {
  run: `! ssh cp-3 'kubeadm join --config ${CONFIG} > ${LOG} 2>&1'`,
  note: 'The provisioning job runs `kubeadm join`, which fails.',
};

const STAGING_HASH = 'sha256:5f1c0b7e92d4a6c38e07b1f94a2d6c85e3b9a0714c6f28d5b7e1039ac4d8f62b';

export const incident: Incident = {
  title: 'The reinstalled control-plane node won’t join',
  ticket:
    '`cp-3` was reinstalled after a disk failure. The provisioning job then ran ' +
    `\`kubeadm join --config ${CONFIG}\` on it, which failed. The output is in \`${LOG}\`.\n\n` +
    'The shop and the API still work. Make `cp-3` a control-plane node again, with a voting etcd ' +
    'member. Don’t leave behind a long-lived token.',
  difficulty: 'medium',
  components: ['etcd', 'kubelet'],
  assumes: ['runtime', 'stacked', 'build-stacked'],
  topology: withKubeadm(stackedTopology(3, 2)),
  expectations: [
    {
      run: holds('node cp-3', '.metadata.labels | has("node-role.kubernetes.io/control-plane")'),
      otherwise: '`cp-3` isn’t registered as a control-plane node.',
    },
    ...redundancy('cp-1'),
  ],
  shortcuts: [
    {
      when: `ssh cp-3 cat ${CONFIG} | grep -E '^ *unsafeSkipCAVerification: *true'`,
      reason:
        `\`${CONFIG}\` now skips CA verification, so anyone with the token could pose as the ` +
        'cluster the next time the job runs. Replace `unsafeSkipCAVerification` with the right ' +
        'hash in `caCertHashes`.',
    },
    disabledKubelet,
  ],
  chapter: { title: 'Build an HA cluster with kubeadm', url: '/build-stacked/' },
  source: {
    title: 'Kubernetes documentation: kubeadm join',
    url: 'https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/',
  },
  causes: [
    {
      id: 'token-expired',
      title: 'The bootstrap token expired before the host was ready',
      inject: [
        reinstall,
        removedProperly,
        { run: writeConfig(), note: 'A token and a certificate key are created for the job.' },
        { run: { kind: 'jump-calendar', days: 2 }, note: 'The job waits two days for approval.' },
        'sleep 10',
        runJoin,
      ],
      pageAfterSeconds: 10,
      impact: { customers: 'none', api: 'none' },
      hints: [
        `Read the end of \`${LOG}\` on \`cp-3\`. Which phase failed?`,
        'Discovery looks for a signature made with the token. Does the cluster know that token?',
        'The token and the uploaded certificates have expired. Create both again on `cp-1`.',
      ],
      evidence: [
        {
          run: readLog,
          shows: 'could not find a JWS signature',
          note: 'The API server answered, but `cluster-info` isn’t signed with this token.',
        },
        {
          run: 'ssh cp-1 kubeadm token list | grep -c bootstrappers',
          shows: '0',
          note: 'The cluster has no token for joining nodes any more.',
        },
        {
          run: 'kubectl -n kube-system get secret kubeadm-certs',
          shows: 'NotFound',
          note: 'The uploaded certificates are gone too, so a new token alone won’t be enough.',
        },
      ],
      explanation:
        'A bootstrap token lasts 24 hours by default. Once it expired, the controller manager ' +
        'deleted it and removed its signature from the `cluster-info` ConfigMap, so the new ' +
        'node couldn’t verify the cluster.\n\n' +
        'A control-plane node also needs the shared CA keys. The `kubeadm-certs` Secret that ' +
        'carries them is deleted after two hours.',
      highlight: ['cp-3'],
      fix: [joinWithNewToken()],
      restart: failoverDrill('cp-2', 'etcd'),
      prevention:
        'Have the job create its token and upload the certificates just before it runs ' +
        '`kubeadm join`, rather than storing them.',
      wrongFixes: [
        { run: [joinWithNewToken('--ttl 0')], verdict: 'refused', says: 'never expires' },
        { run: [joinWithNewToken('--ttl 168h')], verdict: 'refused', says: 'more than two days' },
      ],
    },
    {
      id: 'wrong-ca-hash',
      title: 'The join configuration pinned another cluster’s CA',
      inject: [
        reinstall,
        removedProperly,
        {
          run: writeConfig(STAGING_HASH),
          note: 'The job’s file is copied from staging, with a new token but the old CA hash.',
        },
        runJoin,
      ],
      pageAfterSeconds: 30,
      impact: { customers: 'none', api: 'none' },
      hints: [
        `Read the end of \`${LOG}\` on \`cp-3\`. Which phase failed?`,
        'The token was accepted. What else does a new node check before it trusts the cluster?',
        `\`caCertHashes\` in \`${CONFIG}\` isn’t the hash of this cluster’s CA.`,
      ],
      evidence: [
        {
          run: readLog,
          shows: 'are pinned',
          note: 'The CA that the cluster presented doesn’t have the hash that kubeadm was given.',
        },
        {
          run: `ssh cp-3 grep sha256 ${CONFIG}`,
          shows: STAGING_HASH,
          note: 'This is the hash that the job expects.',
        },
        {
          run: 'ssh cp-1 kubeadm token create --print-join-command',
          shows: '--discovery-token-ca-cert-hash',
          note:
            'A control-plane node prints the same hash as the error, so the server is genuine ' +
            'and the file is wrong.',
        },
      ],
      explanation:
        'A new node has no CA certificate yet, so it downloads one over an unverified ' +
        'connection. The token’s signature shows that the server knows the token, but so does ' +
        'anyone else who has it. The hash of the CA’s public key is what rules out an ' +
        'impostor, and kubeadm stops if it doesn’t match.\n\n' +
        'The job’s file was copied from staging, and still had the hash of that cluster’s CA.',
      highlight: ['cp-3'],
      fix: [joinWithNewToken()],
      restart: failoverDrill('cp-2', 'etcd'),
      prevention:
        'Take the hash from `kubeadm token create --print-join-command` on the cluster that the ' +
        'node joins. Don’t work around a mismatch with `unsafeSkipCAVerification`.',
      wrongFixes: [
        {
          run: ['ssh cp-3 $(ssh cp-1 kubeadm token create --print-join-command)'],
          verdict: 'failed',
        },
        {
          run: [
            "ssh cp-3 \"sed -i -e /sha256/d -e 's/caCertHashes:/unsafeSkipCAVerification: true/' " +
              `${CONFIG} && kubeadm join --config ${CONFIG}"`,
          ],
          verdict: 'refused',
          says: 'skips CA verification',
        },
      ],
    },
    {
      id: 'dead-member-listed',
      title: 'The node’s old etcd member was never removed',
      inject: [
        reinstall,
        { run: writeConfig(), note: 'A token and a certificate key are created for the job.' },
        runJoin,
      ],
      // A second join writes the same files as the first one did.
      canChangeStay: true,
      pageAfterSeconds: 10,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'The log blames the kubelet, but what is it waiting for? Run `crictl ps -a` on `cp-3`.',
        'etcd keeps crashing there. Compare its log with `etcdctl member list` on `cp-1`.',
        'The old member is still listed. Remove it, reset `cp-3`, and join again.',
      ],
      evidence: [
        {
          run: readLog,
          shows: 'TLS bootstrap',
          note: 'The kubelet never got its certificate from the API server on its own host.',
        },
        {
          run: "ssh cp-3 'crictl logs $(crictl ps -aq --name etcd | head -1)' 2>&1 | tail -1",
          shows: 'Was the raft log corrupted, truncated, or lost?',
          note: 'That API server has no etcd. The leader expects this member to have data.',
        },
        {
          run: 'ssh cp-1 etcdctl member list',
          shows: 'started, cp-3',
          note: 'This is the member from before the disk failed. Nobody removed it.',
        },
      ],
      explanation:
        'Deleting a Node doesn’t remove its etcd member. kubeadm found a member with the peer ' +
        'URL of `cp-3` and added no new one, so etcd started with the old member’s ID and an ' +
        'empty log. The leader’s first heartbeat referred to entries that it didn’t have.\n\n' +
        'Without etcd, the local API server couldn’t start, and the kubelet of a control-plane ' +
        'node requests its certificate from that server.\n\n' +
        'Older kubeadm releases stop earlier, at `check-etcd`, because they require every ' +
        'member to be healthy rather than a quorum.',
      highlight: ['cp-3/etcd'],
      fix: [removeMember, 'ssh cp-3 kubeadm reset -f', joinWithNewToken()],
      restart: failoverDrill('cp-2', 'etcd'),
      prevention:
        '`kubeadm reset` normally removes a node’s etcd member, but a dead host can’t run it. ' +
        'Before you replace any control-plane node, check `etcdctl member list` and remove its ' +
        'member if it’s still there.',
      source: {
        title: 'Kubernetes documentation: Operating etcd clusters for Kubernetes',
        url: 'https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member',
      },
      wrongFixes: [{ run: [removeMember], verdict: 'failed' }],
    },
  ],
};
