import { SECOND } from '../kernel/index.ts';

/** The special priorities of RFC 3768, RFC 5798 and keepalived's include/vrrp.h. */
export const PRIORITY_OWNER = 255;
export const PRIORITY_DEFAULT = 100;
export const PRIORITY_STOP = 0;

/** The settings of the `global_defs` block. */
export interface GlobalSettings {
  /** The user that scripts run as. 'nobody' means that the configured user doesn't exist. */
  scriptUser: 'root' | 'unset' | 'nobody';
  isScriptSecurityOn: boolean;
  version: 2 | 3;
  isStrict: boolean;
  hasAutoPriority: boolean;
  startupDelayUs: number;
  garpDelayUs: number;
  garpRepeat: number;
  /** The gratuitous ARP delay after a lower-priority advert. Defaults to `garpDelayUs`. */
  garpLowerDelayUs: number | undefined;
  garpLowerRepeat: number | undefined;
  isLowerUnanswered: boolean;
  isHigherAnswered: boolean;
  logsUnknownIds: boolean;
}

/** A `vrrp_script`: a health check command that runs periodically. */
export interface Script {
  readonly name: string;
  words: readonly string[];
  intervalUs: number;
  /** If this is 0, the script times out after `intervalUs`. */
  timeoutUs: number;
  weight: number;
  isReverse: boolean;
  rise: number;
  fall: number;
  /** `init_fail`: the script counts as failed until it succeeds. */
  startsFailed: boolean;
  isDisabled: boolean;
}

/** A line of `track_script`. With a weight of 0, a failure puts the instance into FAULT. */
export interface TrackedScript {
  readonly script: Script;
  weight: number;
  readonly isReverse: boolean;
}

/** A line of `virtual_ipaddress`. */
export interface VirtualAddress {
  readonly address: string;
  readonly prefixLength: number;
}

/** A `vrrp_instance` as parsed, before defaults are applied. */
export interface InstanceSettings {
  readonly name: string;
  /** The initial state, if one is configured. */
  state: 'MASTER' | 'BACKUP' | undefined;
  interface: string | undefined;
  /** The `virtual_router_id`, or 0 if unset. */
  id: number;
  /** The configured `priority`, or 0 if unset. */
  priority: number;
  version: 2 | 3 | undefined;
  advertUs: number;
  downAdverts: number;
  isPreemptOff: boolean;
  preemptDelayUs: number;
  isStrict: boolean | undefined;
  authentication: 'none' | 'PASS' | 'AH';
  password: string;
  isUnicastNamed: boolean;
  sourceAddress: string | undefined;
  readonly peers: string[];
  readonly addresses: VirtualAddress[];
  readonly scripts: TrackedScript[];
  readonly interfaces: string[];
  garpDelayUs: number | undefined;
  garpRepeat: number | undefined;
  garpLowerDelayUs: number | undefined;
  garpLowerRepeat: number | undefined;
  isLowerUnanswered: boolean | undefined;
  isHigherAnswered: boolean | undefined;
}

/** An instance with all defaults applied. */
export interface Instance extends InstanceSettings {
  state: 'MASTER' | 'BACKUP';
  interface: string;
  version: 2 | 3;
  sourceAddress: string;
  garpDelayUs: number;
  garpRepeat: number;
  garpLowerDelayUs: number;
  garpLowerRepeat: number;
  isLowerUnanswered: boolean;
  isHigherAnswered: boolean;
}

/** The configuration that one keepalived process has parsed so far. */
export interface ConfigDraft {
  readonly globals: GlobalSettings;
  readonly scripts: Script[];
  readonly instances: InstanceSettings[];
  /** True if the file has a `vrrp_instance`, so the VRRP process is needed. */
  hasVrrp: boolean;
  /** True if the file refers to an interface that the host doesn't have. */
  namesMissingInterface: boolean;
}

export interface Configuration {
  readonly globals: GlobalSettings;
  readonly scripts: readonly Script[];
  readonly instances: readonly Instance[];
}

export function newDraft(globals: GlobalSettings = newGlobals()): ConfigDraft {
  return { globals, scripts: [], instances: [], hasVrrp: false, namesMissingInterface: false };
}

function newGlobals(): GlobalSettings {
  return {
    scriptUser: 'unset',
    isScriptSecurityOn: false,
    version: 2,
    isStrict: false,
    hasAutoPriority: false,
    startupDelayUs: 0,
    garpDelayUs: 5 * SECOND,
    garpRepeat: 5,
    garpLowerDelayUs: undefined,
    garpLowerRepeat: undefined,
    isLowerUnanswered: false,
    isHigherAnswered: false,
    logsUnknownIds: false,
  };
}

export function newScript(name: string): Script {
  return {
    name,
    words: [],
    intervalUs: SECOND,
    timeoutUs: 0,
    weight: 0,
    isReverse: false,
    rise: 1,
    fall: 1,
    startsFailed: false,
    isDisabled: false,
  };
}

export function newInstance(name: string): InstanceSettings {
  return {
    name,
    state: undefined,
    interface: undefined,
    id: 0,
    priority: 0,
    version: undefined,
    advertUs: SECOND,
    downAdverts: 3,
    isPreemptOff: false,
    preemptDelayUs: 0,
    isStrict: undefined,
    authentication: 'none',
    password: '',
    isUnicastNamed: false,
    sourceAddress: undefined,
    peers: [],
    addresses: [],
    scripts: [],
    interfaces: [],
    garpDelayUs: undefined,
    garpRepeat: undefined,
    garpLowerDelayUs: undefined,
    garpLowerRepeat: undefined,
    isLowerUnanswered: undefined,
    isHigherAnswered: undefined,
  };
}
