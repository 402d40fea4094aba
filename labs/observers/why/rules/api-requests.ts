/* Why a request fails although it reaches an API server that's ready. */
import { decodeCertificates, isValidFor } from '../../../cluster/api/index.ts';
import { splitServer, type RestConfig } from '../../../cluster/client/rest/rest.ts';
import { verifyNow } from '../../../cluster/net/tls/tls.ts';
import { decodeJwt } from '../../../cluster/net/tls/jwt.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import { flagOf } from '../../state/configured-servers.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameConfig } from '../blame/configuration.ts';
import { blameFile, readFileAt } from '../blame/files.ts';
import { latestOf, present, type Finding } from '../finding.ts';
import { blameDeletion, keyOf } from '../blame/objects.ts';
import type { ClientRun } from '../recording/change-log.ts';
import type { World } from '../world.ts';
import { asStarted } from './api-servers.ts';
import { whyExpired } from './certificates.ts';
import type { KubeconfigFile } from './kubeconfigs.ts';
import { whyBlocked } from './network.ts';
import { aboutComponent, whyNotRunning } from './processes.ts';
import { withPendingRepair } from './repairs.ts';
import { whyNoRuntime } from './runtime.ts';

const NAME = 'kube-apiserver';
const KUBELET_PORT = 10_250;
const TUNNEL = /\/namespaces\/([^/]+)\/pods\/([^/]+)\/(?:log|exec|attach|portforward)\b/;
const CERTIFICATE = '/etc/kubernetes/pki/apiserver.crt';
const PUBLIC_KEY = '/etc/kubernetes/pki/sa.pub';

/** A token is valid only where its issuer and its signing key are. */
export function whyNotAuthenticated(world: World, file: KubeconfigFile, run: ClientRun): Finding {
  const given = run.process.command.find((word) => word.startsWith('--token='))?.split('=')[1];
  const { certificate, token: saved } = file.settings.config ?? {};
  const token = given ?? saved;
  const { sub = '' } = ((token && decodeJwt(token)) || {}) as { sub?: string };
  const [, namespace, account] = /^system:serviceaccount:(.+):(.+)/.exec(sub) ?? [];
  const deletion = account && blameDeletion(world, keyOf('ServiceAccount', namespace, account));
  if (deletion) {
    return {
      text: `Its token belongs to the ServiceAccount ${account}, and is no longer valid once that has been deleted, even if another takes its name.`,
      refersBack: true,
      topic: 'authentication',
      causes: [deletion],
    };
  }
  const because = world.hostsOf(NAME).flatMap((host): Finding[] => {
    const process = host.process(NAME);
    if (!process || !account) return [];
    const [issuer, key] = [
      flagOf(process, 'service-account-issuer'),
      readFileAt(world, host, PUBLIC_KEY, process.startedAtUs),
    ];
    const hasIssuer = (text: string | undefined): boolean =>
      text?.includes(`-issuer=${issuer}\n`) ?? true;
    const causes = present([
      blameFile(world, host, manifestPath(NAME), hasIssuer),
      blameFile(
        world,
        host,
        PUBLIC_KEY,
        (text) => text === key || text === undefined,
        process.startedAtUs,
      ),
    ]);
    return causes.length > 0
      ? [
          withPendingRepair(world, {
            ...aboutComponent(
              host,
              NAME,
              'has another issuer or signing key than the one that service account tokens were issued with',
            ),
            place: `${host.name}/${NAME}`,
            causes,
          }),
        ]
      : [];
  });
  // A ServiceAccount's token was valid when it was issued, so saving it was no mistake.
  const isOwn =
    !account && !run.process.command.some((one) => /^--(token|user|context)=/.test(one));
  const edit = file.blame(
    ({ config }) => config?.token === token && config?.certificate?.serial === certificate?.serial,
  );
  return {
    text: 'The API server doesn’t accept the client’s credentials.',
    topic: 'authentication',
    because,
    causes: isOwn ? [edit] : [],
    otherwise: 'Its log says what’s wrong with them, in a line with `Unable to authenticate`.',
  };
}

const DISTRUST = {
  name: 'The address that kubectl uses isn’t among the names in the API server’s certificate.',
  'unknown authority': 'The CA in kubectl’s kubeconfig didn’t sign the API server’s certificate.',
};

/**
 * kubectl refuses a server's certificate, because of a change on either side.
 *
 * @param seen What a command ran into. Without it, the files alone decide.
 */
export function whyNotTrusted(
  world: World,
  file: KubeconfigFile,
  seen?: keyof typeof DISTRUST,
): Finding | undefined {
  const refusals = world.hostsOf(NAME).flatMap((host) => {
    const [process, pem] = [host.process(NAME), host.machine.files.read(CERTIFICATE)];
    const check = (config: RestConfig | undefined, text = ''): typeof seen => {
      const [certificate] = decodeCertificates(text);
      if (!process || !certificate || !config || config.isInsecure) return undefined;
      if (!isValidFor(certificate, config.serverName ?? splitServer(config.server).host))
        return 'name';
      const error = verifyNow(certificate, config.authorities, process);
      return error === 'unknown authority' ? error : undefined;
    };
    const { config } = file.settings;
    const problem = check(config, pem);
    if (!problem || (seen && problem !== seen)) return [];
    const cause = latestOf([
      file.blame((settings) => check(settings.config, pem) === problem),
      blameFile(world, host, CERTIFICATE, (text) => check(config, text) === problem),
    ]);
    return [{ cause, problem }];
  });
  const problem = seen ?? refusals[0]?.problem;
  if (!problem) return undefined;
  return {
    text: DISTRUST[problem],
    topic: 'certificates',
    causes: refusals.map(({ cause }) => cause),
    otherwise: `Compare the kubeconfig and kubectl’s flags with \`${CERTIFICATE}\`.`,
  };
}

/** `logs`, `exec` and `port-forward` make the API server connect to the pod's kubelet. */
export function whyNoTunnel(
  world: World,
  { error, path: url = '' }: ClientRun,
): Finding | undefined {
  const [, namespace, name] = TUNNEL.exec(url) ?? [];
  const pod = world.state.pods.find((one) => one.namespace === namespace && one.name === name);
  const node = world.host(pod?.node);
  if (!node) return undefined;
  const servers = world.hostsOf(NAME).filter((host) => host.process(NAME));
  const down = whyNotRunning(world, node, 'kubelet') ?? whyNoRuntime(world, node);
  const path = present([
    down,
    ...servers.flatMap((server) => whyBlocked(world, server, node, KUBELET_PORT)),
  ]);
  const because =
    path.length > 0
      ? path
      : servers.flatMap((server) => whyKubeletRefuses(world, server, node, error));
  const text =
    `For this command, the API server has to call the kubelet on ${node.name}, ` +
    `on port ${KUBELET_PORT}.`;
  return because.length > 0
    ? { text, place: `${node.name}/kubelet`, topic: 'firewall', because }
    : undefined;
}

function whyKubeletRefuses(
  world: World,
  server: ObservedHost,
  node: ObservedHost,
  error: string,
): Finding[] {
  if (!/Unauthorized|credentials|Forbidden|x509/.test(error)) return [];
  const expired = whyExpired(world, server, NAME);
  if (expired) return [expired];
  const named = { isNamedOnly: true };
  const flags = 'kubelet-client-certificate kubelet-client-key kubelet-certificate-authority';
  const causes = [
    ...blameConfig(world, server, NAME, flags, { ...named, ...asStarted(server, NAME) }),
    ...blameConfig(world, node, 'kubelet', 'clientCAFile', {
      ...named,
      ...asStarted(node, 'kubelet'),
    }),
  ];
  const text = 'The API server and the kubelet don’t accept each other’s credentials.';
  const otherwise = 'Check the API server’s `--kubelet-…` flags.';
  return [withPendingRepair(world, { text, place: `${server.name}/${NAME}`, causes, otherwise })];
}
