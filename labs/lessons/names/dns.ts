/* The checks for the steps about cluster DNS. */
import type { ConfigMap, Pod, Service } from '../../cluster/api/index.ts';
import { findPod, readObject } from '../kit/checks/api-objects.ts';
import { requested } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  anyOf,
  condition,
  exists,
  inPod,
  miss,
  otherTarget,
  output,
  provided,
  replaced,
  request,
  shownBy,
  toUrl,
  type PodCommand,
  type RunCheck,
  type StateCheck,
  type Verdict,
} from '../kit/tasks/index.ts';

export const CLIENT = /(wget|curl|nc) /;
const CLIENT_OR_LOOKUP = /(wget|curl|nc|nslookup|dig|ping) /;
const SHOP_NAME = /[\s/]shop(\.default(\.svc(\.cluster\.local\.?)?)?)?(:80)?([\s/;|]|$)/;
const UNRESOLVED = /bad address|not resolve|can't resolve|no servers could be reached/;
const INTERRUPTED = 130;

/** A script's exit code may be that of a later command, so this reads the client's errors too. */
export function isAnswered({ program }: PodCommand): boolean {
  return program.code === 0 && !/^(wget|curl|nc): /m.test(program.output);
}

export const clientPod = exists<Pod>('pods/tools', ({ spec }) => {
  const { args, command, image = '', stdin } = spec.containers[0]!;
  const again = 'Delete it, and create it again';
  if (!/(^|\/)busybox(:|$)/.test(image)) {
    return otherTarget(`\`tools\` has the image \`${image}\`, not \`busybox\`. ${again}.`);
  }
  if (args ?? command ?? stdin) return undefined;
  return `\`tools\` has no command, so it exits at once. ${again} with \`-- sleep infinity\`.`;
});

function fetchesShop(judgeOutcome: (run: PodCommand) => Verdict): RunCheck {
  return inPod('pods/tools', {
    by: CLIENT_OR_LOOKUP,
    what: 'send a request',
    isReadOnly: true,
    judge(run) {
      if (!SHOP_NAME.test(run.command)) return miss('Use the Service’s name: `http://shop/`.');
      const verdict = judgeOutcome(run);
      if (CLIENT.test(run.command)) return verdict;
      return (verdict === 'done' ? otherTarget : miss)('That doesn’t fetch the page. Use `wget`.');
    },
  });
}

export const reachesShop = (otherwise: string): RunCheck =>
  fetchesShop((run) => (isAnswered(run) ? 'done' : miss(otherwise)));

export const failsToResolve = fetchesShop(({ program }) => {
  if (UNRESOLVED.test(program.output)) return 'done';
  if (program.code === INTERRUPTED) return miss('Let it give up by itself, and read the error.');
  return program.code === 0
    ? miss('That still reached CoreDNS. Try again once all of its old pods are gone.')
    : miss('That failed for another reason than DNS. Read the error.');
});

export const failsOnNode = request({
  from: 'worker-1',
  to: toUrl(/[\s/]shop(:80)?([\s/]|$)/, 'looking up `shop`, the name in that URL'),
  outcome: 'fails',
});

export const nameServer = inPod('pods/tools', {
  by: /(cat|grep|head|tail|more|less|awk|sed) .*resolv\.conf|(nslookup|dig) /,
  what: 'show the pod’s DNS server',
  isReadOnly: true,
  judge: ({ program }) =>
    shownBy(program).includes('10.96.0.10')
      ? 'done'
      : miss('That doesn’t show the server. Look for `nameserver` in `/etc/resolv.conf`.'),
});

export const lookupOnNode = output({
  by: /(nslookup|dig|host) /,
  on: 'worker-1',
  what: 'the cluster IP of `shop`',
  shows(text, view) {
    const ip = readObject<Service>(view, '/registry/services/specs/default/shop')?.spec.clusterIP;
    return ip !== undefined && text.includes(ip);
  },
  tip: 'Give both the fully qualified name and the DNS server.',
});

export function isLogging(view: LabView): boolean {
  const config = readObject<ConfigMap>(view, '/registry/configmaps/kube-system/coredns');
  return /^\s*log\b/m.test(config?.data?.['Corefile'] ?? '');
}

export const logTurnedOn: StateCheck = {
  ...exists('kube-system:configmaps/coredns', (_, view, { programs }) => {
    if (isLogging(view)) return undefined;
    return programs.some((one) => requested(one, /^(PATCH|PUT) .*configmaps\/coredns/))
      ? 'The Corefile has no line with only `log`. CoreDNS won’t start with an unknown word in it.'
      : '';
  }),
  what: 'a line with `log` in the Corefile',
};

export const coreDnsReplaced = replaced('kube-system:pods/coredns-*');

/** The lab can't reach external sites, so only the lookup has to work. */
export const fetchesExample = inPod('pods/tools', {
  by: CLIENT_OR_LOOKUP,
  what: 'send a request',
  isReadOnly: true,
  judge({ command, program }) {
    if (!/[\s/]example\.com\b/.test(command)) return otherTarget('Fetch `http://example.com/`.');
    if (UNRESOLVED.test(program.output)) {
      return miss('The lookup failed. Check the name, and that the CoreDNS pods are running.');
    }
    return CLIENT.test(command) ? 'done' : otherTarget('That doesn’t fetch the page. Use `wget`.');
  },
});

const readsLog = {
  by: /kubectl logs |crictl .*\blogs\b/,
  what: 'the lookup of `example.com`',
  tip: 'Read the logs of both CoreDNS pods. If they restarted after it, fetch the page again.',
};

export const queriesLogged = anyOf(
  output({ ...readsLog, shows: /example\.com/ }),
  provided(
    (program) => (program.output.includes('example.com') ? undefined : readsLog.tip),
    output({ ...readsLog, shows: /^\s*[1-9]\d*\s*$/ }),
  ),
);

/** Only the rules on its own node matter to the pod. */
export function isToolsFrozen({ scene }: LabView): boolean {
  return scene.machines.some(
    ({ isProxyFrozen, userPods }) => isProxyFrozen && userPods?.some((one) => one.name === 'tools'),
  );
}

export const toolsFrozen = condition(
  '`kube-proxy` frozen on the node of `tools`',
  isToolsFrozen,
  'kube-proxy',
);

export const toolsResumed = condition(
  '`kube-proxy` running on the node of `tools`',
  (view) => !isToolsFrozen(view),
  'kube-proxy',
);

export function findOtherFrozen(view: LabView): string | undefined {
  const node = findPod(view, 'tools')?.spec.nodeName;
  const frozen = view.scene.machines.find(({ isProxyFrozen }) => isProxyFrozen);
  return (
    frozen &&
    `That’s another node: \`tools\` is on \`${node}\`. Resume kube-proxy on \`${frozen.name}\`.`
  );
}
