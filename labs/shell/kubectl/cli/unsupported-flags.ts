import type { Command } from './command.ts';
import { make, type Flag } from './flags.ts';

const { bool, count, list, span, text } = make;

/** Real global kubectl flags that the lab doesn't model. */
export const unsupportedGlobalFlags: readonly Flag[] = [
  text('as-uid'),
  list('as-user-extra'),
  bool('disable-compression'),
  text('kuberc'),
  span('log-flush-frequency', '5s'),
  text('password'),
  text('profile', 'none'),
  text('profile-output', 'profile.pprof'),
  text('username'),
  text('vmodule'),
  bool('warnings-as-errors'),
];

/** Each row lists unmodelled flags and the commands that have them in real kubectl. */
const rows: readonly (readonly [flags: readonly Flag[], commands: readonly string[]])[] = [
  [
    [text('kustomize', '', 'k')],
    [
      ...['annotate', 'apply', 'apply view-last-applied', 'autoscale', 'create', 'delete'],
      ...['describe', 'diff', 'edit', 'expose', 'get', 'label', 'patch', 'replace', 'run', 'scale'],
      ...['rollout history', 'rollout pause', 'rollout restart', 'rollout resume'],
      ...['rollout status', 'rollout undo', 'set env', 'set image', 'set resources'],
      ...['set serviceaccount', 'certificate approve', 'certificate deny'],
    ],
  ],
  [[bool('local')], ['annotate', 'label', 'set env', 'set image', 'set resources']],
  [[bool('local')], ['set selector', 'set serviceaccount']],
  [[text('resource-version')], ['set selector']],
  [[bool('show-managed-fields')], ['api-resources']],
  [
    [
      ...['auth-provider', 'exec-api-version', 'exec-command', 'exec-interactive-mode'].map(
        (name) => text(name),
      ),
      ...['auth-provider-arg', 'exec-arg', 'exec-env'].map((name) => list(name)),
      bool('exec-provide-cluster-info'),
    ],
    ['config set-credentials'],
  ],
  [[text('proxy-url')], ['config set-cluster']],
  [[bool('all')], ['apply']],
  [[text('selector', '', 'l')], ['apply', 'create']],
  [
    [bool('prune'), list('prune-allowlist')],
    ['apply', 'diff'],
  ],
  [
    [
      { ...text('cascade', 'background'), implied: 'background' },
      count('grace-period', '-1'),
      span('timeout', '0s'),
      bool('wait'),
    ],
    ['apply', 'run'],
  ],
  [[text('detach-keys', 'ctrl-p,ctrl-q')], ['attach', 'run']],
  [[bool('save-config')], ['autoscale']],
  [[{ ...bool('merge'), initial: 'true' }], ['config view']],
  [
    [
      { ...bool('allow-missing-template-keys'), initial: 'true' },
      span('pod-running-timeout', '20s'),
      bool('show-managed-fields'),
      text('template'),
    ],
    ['cluster-info dump'],
  ],
  [[bool('edit')], ['create']],
  [[bool('windows-line-endings')], ['create', 'edit']],
  [
    [bool('append-hash')],
    [
      'create configmap',
      'create secret docker-registry',
      'create secret generic',
      'create secret tls',
    ],
  ],
  [[list('filename', 'f')], ['debug', 'exec', 'run']],
  [[bool('interactive', 'i'), text('raw')], ['delete']],
  [[{ ...bool('server-print'), initial: 'true' }], ['get']],
  [
    [
      text('accept-hosts'),
      text('accept-paths'),
      bool('append-server-path'),
      text('reject-methods'),
      text('reject-paths'),
      text('unix-socket', '', 'u'),
      text('www', '', 'w'),
      text('www-prefix', '/static/', 'P'),
    ],
    ['proxy'],
  ],
  [[bool('force'), span('pod-running-timeout', '1m0s'), bool('recursive', 'R')], ['run']],
  [[bool('resolve')], ['set env']],
];

/** The real command's flags that the lab doesn't model. Source: `--help` of kubectl 1.36 */
export function unsupportedFlagsOf({ name }: Command): readonly Flag[] {
  return rows.flatMap(([flags, commands]) => (commands.includes(name) ? flags : []));
}
