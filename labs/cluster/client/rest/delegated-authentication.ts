import { configMapKind, isStatus } from '../../api/index.ts';
import type { DaemonFlags } from '../../flags/index.ts';
import { SECOND, type Process, type Task } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import { fileReaderOf } from '../../machine/index.ts';
import { readCaBundle } from '../../net/tls/ca-bundle.ts';
import { restConfigOf } from './kubeconfig.ts';
import { failureText, isFailure, ResourceClient } from './resource.ts';
import { RestClient, type RestConfig } from './rest.ts';

/** Source: apiserver server/options/authentication.go `ClientTimeout`. */
const LOOKUP_TIMEOUT_US = 10 * SECOND;

/** How a component authenticates requests to its own port. An unset path is empty. */
export interface DelegationOptions {
  readonly authenticationKubeconfig: string;
  readonly authorizationKubeconfig: string;
  readonly clientCaFile: string;
  readonly requestHeaderCaFile: string;
  readonly skipsLookup: boolean;
  readonly toleratesLookupFailure: boolean;
}

/** Only the scheduler tolerates a failed lookup by default. */
export function delegationDefaults(toleratesLookupFailure: boolean): Record<string, string> {
  return {
    'authentication-kubeconfig': '',
    'authentication-skip-lookup': 'false',
    'authentication-tolerate-lookup-failure': String(toleratesLookupFailure),
    'authorization-kubeconfig': '',
    'client-ca-file': '',
    'requestheader-client-ca-file': '',
  };
}

export function readDelegationFlags(flags: DaemonFlags): DelegationOptions {
  return {
    authenticationKubeconfig: flags.text('authentication-kubeconfig'),
    authorizationKubeconfig: flags.text('authorization-kubeconfig'),
    clientCaFile: flags.text('client-ca-file'),
    requestHeaderCaFile: flags.text('requestheader-client-ca-file'),
    skipsLookup: flags.is('authentication-skip-lookup'),
    toleratesLookupFailure: flags.is('authentication-tolerate-lookup-failure'),
  };
}

/**
 * Sets up delegated authentication and authorization. Returns a fatal error message, if any.
 *
 * If no front proxy CA file is given, the component fetches the CA from the API server. Under
 * kubeadm, an API server outage isn't fatal here: the controller manager has the file, and the
 * scheduler tolerates a failed lookup.
 *
 * Source: apiserver server/options/authentication.go and authorization.go, `ApplyTo`
 */
export function* setUpDelegation(
  process: Process,
  options: DelegationOptions,
  userAgent: string,
  log: Klog,
): Task<string | undefined> {
  const reader = fileReaderOf(process);
  const load = (path: string): RestConfig | string | undefined =>
    path === '' ? undefined : restConfigOf(reader, path, userAgent);
  const config = load(options.authenticationKubeconfig);
  if (typeof config === 'string') {
    return `failed to get delegated authentication kubeconfig: ${config}`;
  }
  for (const [purpose, path, context] of [
    ['client-ca-bundle', options.clientCaFile, 'unable to load client CA provider'],
    [
      'request-header',
      options.requestHeaderCaFile,
      'unable to create request header authentication config',
    ],
  ] as const) {
    const bundle = path === '' ? [] : readCaBundle(reader, purpose, path);
    if (typeof bundle === 'string') return `${context}: ${bundle}`;
  }
  const needsLookup = options.requestHeaderCaFile === '' && !options.skipsLookup;
  const failure = config && needsLookup ? yield* lookUpRequestHeaderCa(process, config) : undefined;
  if (failure !== undefined) {
    if (!options.toleratesLookupFailure) {
      return `unable to load configmap based request-header-client-ca-file: ${failure}`;
    }
    logToleratedFailure(log, failure);
  }
  const authorization = load(options.authorizationKubeconfig);
  return typeof authorization === 'string'
    ? `failed to get delegated authorization kubeconfig: ${authorization}`
    : undefined;
}

/** Returns why the lookup failed. A missing ConfigMap is not a failure. */
function* lookUpRequestHeaderCa(process: Process, config: RestConfig): Task<string | undefined> {
  const client = new RestClient(process, config);
  const maps = new ResourceClient(client, configMapKind, 'kube-system', LOOKUP_TIMEOUT_US);
  const found = yield* maps.get('extension-apiserver-authentication');
  client.close();
  if (!isFailure(found) || (isStatus(found) && found.code === 404)) return undefined;
  return failureText(found);
}

function logToleratedFailure(log: Klog, failure: string): void {
  const lines = [
    `Error looking up in-cluster authentication configuration: ${failure}`,
    'Continuing without authentication configuration. This may treat all requests as anonymous.',
    'To require authentication configuration lookup to succeed, set ' +
      '--authentication-tolerate-lookup-failure=false',
  ];
  for (const [at, line] of lines.entries()) log.plain('W', `authentication.go:${397 + at}`, line);
}
