/* Source: cmd/kubeadm/app/cmd/token.go `RunListTokens` */
import {
  BOOTSTRAP_SECRET_TYPE,
  readTokenField,
  secretKind,
  tokenExpiresAt,
  type Secret,
} from '../../../cluster/api/index.ts';
import { isFailure } from '../../../cluster/client/rest/resource.ts';
import type { RestClient } from '../../../cluster/client/rest/rest.ts';
import { EPOCH_SECONDS, SECOND, type Task } from '../../../cluster/kernel/index.ts';
import { formatYaml } from '../../kubectl/printers/yaml.ts';
import { alignTabs } from '../../tab-writer.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import { resource, toKubeadmError } from '../cluster/client.ts';

interface ListedToken {
  readonly token: string;
  readonly description?: string;
  readonly expires?: string;
  readonly usages?: readonly string[];
  readonly groups?: readonly string[];
}

const HEADER = 'TOKEN\tTTL\tEXPIRES\tUSAGES\tDESCRIPTION\tEXTRA GROUPS\n';
const UNIT_SECONDS = { y: 365 * 86_400, d: 86_400, h: 3_600, m: 60 };

export function* listTokens(
  { process, flags }: Context,
  client: RestClient,
): Task<KubeadmError | undefined> {
  const format = flags.values.get('output')!;
  if (!['text', 'json', 'yaml'].includes(format)) {
    return new KubeadmError(`output format "${format}" is not part of this lab: use json or yaml`);
  }
  const query = { fieldSelector: `type=${BOOTSTRAP_SECRET_TYPE}` };
  const secrets = yield* resource(client, secretKind, 'kube-system').list(query);
  if (isFailure(secrets)) return toKubeadmError(secrets).wrap('failed to list bootstrap tokens');
  const nowSeconds = EPOCH_SECONDS + process.wallUs / SECOND;
  const head = { kind: 'BootstrapToken', apiVersion: 'output.kubeadm.k8s.io/v1alpha3' };
  for (const [at, secret] of secrets.items.entries()) {
    const token = toListed(secret);
    if (format === 'json') {
      yield* process.print(`${JSON.stringify({ ...head, ...token }, undefined, 4)}\n`);
    } else if (format === 'yaml') {
      yield* process.print((at > 0 ? '---\n' : '') + formatYaml({ ...head, ...token }));
    } else {
      // Real kubeadm aligns each row separately, so the columns don't always line up.
      const row = formatRow(token, tokenExpiresAt(secret) - nowSeconds);
      yield* process.print(alignTabs((at > 0 ? '' : HEADER) + row, { minWidth: 10, padding: 3 }));
    }
  }
  return undefined;
}

function toListed(secret: Secret): ListedToken {
  const description = readTokenField(secret, 'description');
  const expires = readTokenField(secret, 'expiration');
  const groups = readTokenField(secret, 'auth-extra-groups');
  const usages = (['authentication', 'signing'] as const).filter(
    (usage) => readTokenField(secret, `usage-bootstrap-${usage}`) === 'true',
  );
  return {
    token: `${readTokenField(secret, 'token-id')}.${readTokenField(secret, 'token-secret')}`,
    ...(description && { description }),
    ...(expires && { expires }),
    ...(usages.length > 0 && { usages }),
    ...(groups && { groups: groups.split(',') }),
  };
}

function formatRow(token: ListedToken, secondsLeft: number): string {
  const cells = [
    token.token,
    (token.expires ? formatTimeLeft(secondsLeft) : '<forever>').padEnd(9),
    token.expires ?? '<never>',
    (token.usages?.join(',') ?? '<none>').padEnd(22),
    (token.description ?? '<none>').padEnd(56),
    token.groups?.join(',') ?? '<none>',
  ];
  return `${cells.join('\t')}\n`;
}

/** Source: apimachinery util/duration `ShortHumanDuration` */
function formatTimeLeft(seconds: number): string {
  if (seconds <= -2) return '<invalid>';
  const [unit, size] = Object.entries(UNIT_SECONDS).find(([, one]) => seconds >= one) ?? ['s', 1];
  return `${Math.max(0, Math.floor(seconds / size))}${unit}`;
}
