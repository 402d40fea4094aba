import type { Command } from './command.ts';
import { make, type Flag } from './flags.ts';

const { choice, count, list, span, text } = make;

/** Real global kubectl flags that the lab doesn't model. */
export const absentGlobalFlags: readonly Flag[] = [
  text('as-uid'),
  list('as-user-extra'),
  choice('disable-compression'),
  text('kuberc'),
  span('log-flush-frequency', '5s'),
  text('password'),
  text('profile', 'none'),
  text('profile-output', 'profile.pprof'),
  text('username'),
  text('vmodule'),
  choice('warnings-as-errors'),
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
  [[choice('local')], ['annotate', 'label', 'set env', 'set image', 'set resources']],
  [[choice('local')], ['set selector', 'set serviceaccount']],
  [[text('resource-version')], ['set selector']],
  [[choice('show-managed-fields')], ['api-resources']],
  [
    [
      ...['auth-provider', 'exec-api-version', 'exec-command', 'exec-interactive-mode'].map(
        (name) => text(name),
      ),
      ...['auth-provider-arg', 'exec-arg', 'exec-env'].map((name) => list(name)),
      choice('exec-provide-cluster-info'),
    ],
    ['config set-credentials'],
  ],
  [[text('proxy-url')], ['config set-cluster']],
  [[choice('all')], ['apply']],
  [[text('selector', '', 'l')], ['apply', 'create']],
  [
    [choice('prune'), list('prune-allowlist')],
    ['apply', 'diff'],
  ],
  [
    [
      { ...text('cascade', 'background'), implied: 'background' },
      count('grace-period', '-1'),
      span('timeout', '0s'),
      choice('wait'),
    ],
    ['apply', 'run'],
  ],
  [[text('detach-keys', 'ctrl-p,ctrl-q')], ['attach', 'run']],
  [[choice('save-config')], ['autoscale']],
  [[{ ...choice('merge'), initial: 'true' }], ['config view']],
  [[choice('edit')], ['create']],
  [[choice('windows-line-endings')], ['create', 'edit']],
  [[choice('append-hash')], ['create configmap', 'create secret generic', 'create secret tls']],
  [[text('custom')], ['debug']],
  [[list('filename', 'f')], ['debug', 'exec', 'run']],
  [[choice('interactive', 'i'), text('raw')], ['delete']],
  [[{ ...choice('server-print'), initial: 'true' }], ['get']],
  [
    [
      text('accept-hosts'),
      text('accept-paths'),
      choice('append-server-path'),
      text('reject-methods'),
      text('reject-paths'),
      text('unix-socket', '', 'u'),
      text('www', '', 'w'),
      text('www-prefix', '/static/', 'P'),
    ],
    ['proxy'],
  ],
  [[choice('force'), span('pod-running-timeout', '1m0s'), choice('recursive', 'R')], ['run']],
  [[choice('resolve')], ['set env']],
];

/** The real command's flags that the lab doesn't model. Source: `--help` of kubectl 1.36 */
export function absentFlagsOf({ name }: Command): readonly Flag[] {
  return rows.flatMap(([flags, commands]) => (commands.includes(name) ? flags : []));
}
