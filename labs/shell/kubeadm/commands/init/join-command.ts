/* What `kubeadm init` prints last. Source: cmd/kubeadm/app/cmd/phases/init/showjoincommand.go */
import { hashPublicKey } from '../../../../cluster/encoding/public-key.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { KubeadmError } from '../../cli/command.ts';
import { isFlagSet } from '../../cli/flags.ts';
import { openClient } from '../../cluster/client.ts';
import { KUBERNETES_DIR } from '../../config/defaults.ts';
import type { InitData } from './data.ts';

const WITHHELD = '<value withheld>';

const NEXT_STEPS = `
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=/etc/kubernetes/admin.conf

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

`;

export function* showJoinCommand(data: InitData): Task<KubeadmError | undefined> {
  const { context, config, certificateKey, tokens } = data;
  const admin = openClient(context, `${KUBERNETES_DIR}/admin.conf`);
  if (admin instanceof KubeadmError) return admin.wrap('failed to print join command');
  const { server, authorities } = admin.config;
  const pins = authorities.map((ca) => `--discovery-token-ca-cert-hash ${hashPublicKey(ca)} `);
  const key = isFlagSet(context, 'skip-certificate-key-print')
    ? certificateKey && WITHHELD
    : certificateKey;
  for (const { token } of tokens) {
    const shown = isFlagSet(context, 'skip-token-print') ? WITHHELD : token;
    const endpoint = server.replace('https://', '');
    const join = `kubeadm join ${endpoint} --token ${shown} \\\n\t${pins.join('')}`;
    yield* context.process.print(
      NEXT_STEPS +
        (config.cluster.controlPlaneEndpoint ? formatControlPlaneJoin(join, key) : '') +
        'Then you can join any number of worker nodes by running the following on each as root:' +
        `\n\n${join}\n`,
    );
  }
  return undefined;
}

function formatControlPlaneJoin(join: string, key: string | undefined): string {
  if (key === undefined) {
    return `You can now join any number of control-plane nodes by copying certificate authorities
and service account keys on each node and then running the following as root:

  ${join}\\\n\t--control-plane \n\n`;
  }
  return `You can now join any number of control-plane nodes running the following command on \
each as root:

  ${join}\\\n\t--control-plane --certificate-key ${key}

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.

`;
}
