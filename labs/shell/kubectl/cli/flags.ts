import { flag, type Flag } from '../../../cluster/flags/index.ts';

export { flag, parseBool, parseDuration, type Flag } from '../../../cluster/flags/index.ts';

const text = (name: string, initial = '', short?: string): Flag =>
  flag(name, 'string', initial, '', short);
const bool = (name: string, short?: string): Flag => flag(name, 'bool', 'false', '', short);
const list = (name: string, short?: string): Flag => flag(name, 'strings', '', '', short);
const count = (name: string, initial: string, short?: string): Flag =>
  flag(name, 'int64', initial, '', short);
const span = (name: string, initial: string): Flag => flag(name, 'duration', initial, '');

/**
 * Flag constructors by type. They take no help text, because kubectl's flag descriptions aren't
 * modelled.
 */
export const make = { text, bool, list, count, span };

/** Source: cli-runtime genericclioptions/config_flags.go; component-base logs */
export const globalFlags: readonly Flag[] = [
  text('as'),
  list('as-group'),
  text('cache-dir'),
  text('certificate-authority'),
  text('client-certificate'),
  text('client-key'),
  text('cluster'),
  text('context'),
  bool('insecure-skip-tls-verify'),
  text('kubeconfig'),
  bool('match-server-version'),
  text('namespace', '', 'n'),
  text('request-timeout', '0'),
  text('server', '', 's'),
  text('tls-server-name'),
  text('token'),
  text('user'),
  text('v', '0', 'v'),
  bool('help', 'h'),
];

/** Source: cli-runtime genericclioptions/print_flags.go */
export const printFlags: readonly Flag[] = [
  text('output', '', 'o'),
  bool('show-managed-fields'),
  { ...bool('allow-missing-template-keys'), initial: 'true' },
  text('template'),
];

export const fileFlags: readonly Flag[] = [list('filename', 'f'), bool('recursive', 'R')];

export const selectorFlags: readonly Flag[] = [
  text('selector', '', 'l'),
  text('field-selector'),
  bool('all-namespaces', 'A'),
];

/**
 * A bare `--dry-run` is the deprecated boolean form, which kubectl marks with the value
 * `unchanged`.
 */
export const dryRunFlag: Flag = { ...text('dry-run', 'none'), implied: 'unchanged' };

export const managerFlag = (name: string): Flag => text('field-manager', name);
export const validateFlag: Flag = { ...text('validate', 'strict'), implied: 'strict' };
