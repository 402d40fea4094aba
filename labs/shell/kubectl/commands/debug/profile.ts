import type { Container } from '../../../../cluster/api/index.ts';

/**
 * A `--profile`: the debug container's privileges and access to the node. The lab writes the
 * security context but doesn't enforce it.
 *
 * Source: kubectl pkg/cmd/debug/profiles.go
 */
export interface Profile {
  /** The debug container's security context when the target is a pod. `onNode` is for a node. */
  readonly inPod?: ProfileSecurityContext;
  readonly onNode?: ProfileSecurityContext;
  /** Discards the container's existing security context. */
  readonly isStrict?: true;
  /** A node debug pod uses the host's network, PID and IPC namespaces. */
  readonly joinsNode?: true;
  /** A node debug pod mounts the node's root filesystem at /host. */
  readonly hasFiles?: true;
  readonly warning?: string;
}

interface ProfileSecurityContext {
  readonly capabilities?: { readonly add?: readonly string[]; readonly drop?: readonly string[] };
  readonly [field: string]: unknown;
}

const restricted = {
  capabilities: { drop: ['ALL'] },
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  seccompProfile: { type: 'RuntimeDefault' },
};
const network = { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } };
const all = { privileged: true };

export const profiles: ReadonlyMap<string, Profile> = new Map<string, Profile>([
  [
    'legacy',
    {
      joinsNode: true,
      hasFiles: true,
      warning:
        '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended ' +
        'to specify other profile, for example "--profile=general".',
    },
  ],
  [
    'general',
    { inPod: { capabilities: { add: ['SYS_PTRACE'] } }, joinsNode: true, hasFiles: true },
  ],
  ['baseline', { isStrict: true }],
  ['restricted', { inPod: restricted, onNode: restricted, isStrict: true }],
  ['netadmin', { inPod: network, onNode: network, joinsNode: true }],
  ['sysadmin', { inPod: all, onNode: all, joinsNode: true, hasFiles: true }],
]);

/** Merges the profile's security context into the container's. A strict profile replaces it. */
export function withProfile({ inPod, isStrict }: Profile, container: Container): Container {
  const { securityContext, ...rest } = container;
  const before = (isStrict ? undefined : securityContext) as ProfileSecurityContext | undefined;
  if (before === undefined) return inPod ? { ...rest, securityContext: inPod } : rest;
  if (!inPod?.capabilities) return { ...rest, securityContext: { ...before, ...inPod } };
  const add = [...(before.capabilities?.add ?? []), ...(inPod.capabilities.add ?? [])];
  const capabilities = { ...before.capabilities, add };
  return { ...rest, securityContext: { ...before, capabilities } };
}
