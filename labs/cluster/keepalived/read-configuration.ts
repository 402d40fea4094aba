import type { Machine } from '../machine/index.ts';
import { checkScripts } from './check-scripts.ts';
import { completeInstance } from './complete-instance.ts';
import {
  newDraft,
  type Configuration,
  type ConfigDraft,
  type GlobalSettings,
  type Instance,
} from './configuration.ts';
import { Diagnostics, MissingParameterError } from './diagnostics.ts';
import { globalKeywords } from './global-keywords.ts';
import { instanceKeyword } from './instance-keywords.ts';
import { KeywordReader, type Keyword, type Keywords } from './keyword-reader.ts';
import { LineReader } from './line-reader.ts';
import { scriptKeyword } from './script-keywords.ts';

/** keepalived's processes. Each parses the whole file and skips the other processes' blocks. */
export type ProcessKind = 'main' | 'checker' | 'vrrp' | 'bfd';

/** Blocks that are recognized but not modelled, with the process that would parse them. */
const foreignBlocks: readonly (readonly [name: string, part: ProcessKind])[] = [
  ...(['vrrp_sync_group', 'static_ipaddress', 'static_routes', 'static_rules'] as const),
  ...(['track_group', 'garp_group', 'linkbeat_interfaces', 'vrrp_track_process'] as const),
  ...(['vrrp_track_file', 'track_file', 'interface_up_down_delays'] as const),
].map((name) => [name, 'vrrp'] as const);
const otherBlocks = ['virtual_server', 'virtual_server_group', 'SSL', 'bfd_instance'];

export interface ParseResult {
  readonly draft: ConfigDraft;
  readonly diagnostics: Diagnostics;
  /** False if parsing stopped early at a missing parameter. */
  readonly isWhole: boolean;
}

/**
 * Parses the file for one of keepalived's processes.
 *
 * @param path the file name for diagnostics, or undefined for the main process
 */
export function parseForProcess(
  text: string,
  part: ProcessKind,
  path: string | undefined,
  { isTest, globals, isReload = false }: ReadOptions,
): ParseResult {
  const diagnostics = new Diagnostics(path, isTest);
  const draft = newDraft(globals);
  const reader = new KeywordReader(new LineReader(text, diagnostics), diagnostics);
  try {
    reader.read(rootKeywords(draft, diagnostics, part, isReload));
  } catch (error) {
    if (!(error instanceof MissingParameterError)) throw error;
    return { draft, diagnostics, isWhole: false };
  }
  return { draft, diagnostics, isWhole: true };
}

export interface ReadOptions {
  readonly isTest: boolean;
  /** The `global_defs` that the main process has already parsed. */
  readonly globals?: GlobalSettings;
  /** On a reload, every process parses `global_defs` itself. */
  readonly isReload?: boolean;
}

function rootKeywords(
  draft: ConfigDraft,
  diagnostics: Diagnostics,
  part: ProcessKind,
  isReload: boolean,
): Keywords {
  const isVrrp = part === 'vrrp';
  // Every process reads these keywords, but one notice is enough.
  const accepted: Keyword = { take: () => undefined, isIgnored: part === 'main' };
  const passedOver: Keyword = { isForeign: true, isIgnored: part === 'main' };
  const globals: Keyword = {
    isForeign: part !== 'main' && !isReload,
    block: globalKeywords(draft.globals, diagnostics),
  };
  return new Map<string, Keyword>([
    ...['net_namespace', 'use_pid_dir', 'instance', 'child_wait_time'].map(
      (name): [string, Keyword] => [name, accepted],
    ),
    ...otherBlocks.map((name): [string, Keyword] => [name, passedOver]),
    ...foreignBlocks.map(([name]): [string, Keyword] => [name, passedOver]),
    ['global_defs', globals],
    ['vrrp_script', { ...scriptKeyword(draft, diagnostics), isForeign: !isVrrp }],
    ['vrrp_instance', { ...instanceKeyword(draft, diagnostics), isForeign: !isVrrp }],
  ]);
}

/**
 * Validates the VRRP process's configuration and applies defaults.
 *
 * @returns undefined if the configuration can't run
 * @see keepalived 2.2.7 keepalived/vrrp/vrrp.c `vrrp_complete_init`
 */
export function completeConfiguration(
  machine: Machine,
  reading: ParseResult,
): Configuration | undefined {
  const { draft, diagnostics } = reading;
  const { globals, scripts } = draft;
  if (draft.namesMissingInterface) {
    diagnostics.report('Non-existent interface specified in configuration', 'fatal');
    return undefined;
  }
  checkScripts(machine, draft, diagnostics);
  for (const { id, interface: name, name: instance } of draft.instances) {
    if (id === 0) diagnostics.report(`(${instance}) the virtual router id must be set`);
    else if (name === undefined) diagnostics.report(`(${instance}) Unknown interface!`);
    if (id === 0 || name === undefined) return undefined;
  }
  const instances: Instance[] = [];
  for (const settings of draft.instances) {
    const instance = completeInstance(settings, globals, machine.addresses[0]!, diagnostics);
    if (instance === undefined) return undefined;
    instances.push(instance);
  }
  if (hasConflict(instances, diagnostics)) return undefined;
  return { globals, scripts, instances };
}

/** Two instances with the same VRID on one interface can't tell their adverts apart. */
function hasConflict(instances: readonly Instance[], diagnostics: Diagnostics): boolean {
  const conflicts = instances.flatMap((one, at) =>
    instances
      .slice(at + 1)
      .filter((two) => one.id === two.id && one.peers.length === 0 && two.peers.length === 0)
      .map(
        (two) =>
          `${one.name} and ${two.name} both use VRID ${one.id} with IPv4 on ` +
          `interface ${one.interface}`,
      ),
  );
  for (const conflict of conflicts) diagnostics.report(conflict);
  return conflicts.length > 0;
}
