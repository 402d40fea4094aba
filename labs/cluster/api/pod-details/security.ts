import { duplicate, invalidValue, required, type FieldError } from '../field-error.ts';
import type { Container, PodSpec } from '../kinds/pod-spec.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import { checkEach, checkName, checkOptionalEnum, checkRelativePath } from './fields.ts';

interface Profile {
  type?: string;
  localhostProfile?: string;
}

/** The fields of a pod's and of a container's security context. */
export interface SecurityContext {
  allowPrivilegeEscalation?: boolean;
  appArmorProfile?: Profile;
  capabilities?: { add?: string[] };
  fsGroup?: number;
  fsGroupChangePolicy?: string;
  privileged?: boolean;
  procMount?: string;
  runAsGroup?: number;
  runAsUser?: number;
  seccompProfile?: Profile;
  supplementalGroups?: number[];
  supplementalGroupsPolicy?: string;
  sysctls?: { name?: string }[];
}

type HostSpec = PodSpec & {
  hostUsers?: boolean;
  os?: { name?: string };
  runtimeClassName?: string;
};

const ID_MAX = 2_147_483_647;
const SYSCTL_PART = '[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
const SYSCTL = `^(${SYSCTL_PART}[\\./])*${SYSCTL_PART}$`;

/** Source: `ValidateSecurityContext` */
export function checkContainerSecurity(
  { securityContext }: Container,
  { hostUsers }: HostSpec,
  at: string,
): FieldError[] {
  if (!securityContext) return [];
  const context: SecurityContext = securityContext;
  const { allowPrivilegeEscalation, capabilities, privileged, procMount } = context;
  const errors = [
    ...checkShared(context, at),
    ...checkOptionalEnum(procMount, ['Default', 'Unmasked'], `${at}.procMount`),
  ];
  if (procMount === 'Unmasked' && hostUsers !== false) {
    const why = '`hostUsers` must be false to use `Unmasked`';
    errors.push(invalidValue(`${at}.procMount`, procMount, why));
  }
  if (allowPrivilegeEscalation !== false) return errors;
  const conflicts = [
    ...(privileged ? ['`privileged` to true'] : []),
    ...(capabilities?.add?.includes('CAP_SYS_ADMIN') ? ['`capabilities.Add` CAP_SYS_ADMIN'] : []),
  ];
  for (const conflict of conflicts) {
    const why = `cannot set \`allowPrivilegeEscalation\` to false and ${conflict}`;
    errors.push(invalidValue(at, asInternalType(context), why));
  }
  return errors;
}

const CONTEXT_FIELDS = `Capabilities Privileged SELinuxOptions WindowsOptions RunAsUser RunAsGroup
  RunAsNonRoot ReadOnlyRootFilesystem AllowPrivilegeEscalation ProcMount SeccompProfile
  AppArmorProfile`;

const internalFields: Readonly<Record<string, string>> = {
  '': CONTEXT_FIELDS,
  AppArmorProfile: 'Type LocalhostProfile',
  Capabilities: 'Add Drop',
  SELinuxOptions: 'User Role Type Level',
  SeccompProfile: 'Type LocalhostProfile',
};

/** Upstream prints its internal Go struct, which has no JSON tags and so omits no field. */
function asInternalType(value: unknown, type = ''): unknown {
  const fields = internalFields[type];
  if (!fields || !value) return value ?? null;
  const given = new Map(Object.entries(value).map(([key, inner]) => [key.toLowerCase(), inner]));
  const unset = type === 'SELinuxOptions' ? '' : undefined;
  return Object.fromEntries(
    fields
      .split(/\s+/)
      .map((name) => [name, asInternalType(given.get(name.toLowerCase()) ?? unset, name)]),
  );
}

/** Source: `validatePodSpecSecurityContext` */
export function checkPodSecurity(spec: PodSpec, at: string): FieldError[] {
  const context: SecurityContext = spec.securityContext ?? {};
  const { fsGroup, fsGroupChangePolicy, supplementalGroups, supplementalGroupsPolicy } = context;
  const errors = [
    ...checkId(fsGroup, `${at}.fsGroup`),
    ...checkShared(context, at),
    ...checkEach(supplementalGroups, `${at}.supplementalGroups`, checkId),
  ];
  if (spec.shareProcessNamespace && spec.hostPID) {
    const why = 'ShareProcessNamespace and HostPID cannot both be enabled';
    errors.push(invalidValue(`${at}.shareProcessNamespace`, true, why));
  }
  const [changes, merges] = [`${at}.fsGroupChangePolicy`, `${at}.supplementalGroupsPolicy`];
  return [
    ...errors,
    ...checkSysctls(context, spec, `${at}.sysctls`),
    ...checkOptionalEnum(fsGroupChangePolicy, ['Always', 'OnRootMismatch'], changes),
    ...checkOptionalEnum(supplementalGroupsPolicy, ['Merge', 'Strict'], merges),
  ];
}

function checkShared(context: SecurityContext, at: string): FieldError[] {
  return [
    ...checkId(context.runAsUser, `${at}.runAsUser`),
    ...checkId(context.runAsGroup, `${at}.runAsGroup`),
    ...checkProfile(context.seccompProfile, 'seccomp', at),
    ...checkProfile(context.appArmorProfile, 'AppArmor', at),
  ];
}

function checkId(id: number | undefined, at: string): FieldError[] {
  if (id === undefined || (id >= 0 && id <= ID_MAX)) return [];
  return [invalidValue(at, id, `must be between 0 and ${ID_MAX}, inclusive`)];
}

/** Source: `validateSeccompProfileField`, `ValidateAppArmorProfileField` */
function checkProfile(
  profile: Profile | undefined,
  name: 'seccomp' | 'AppArmor',
  at: string,
): FieldError[] {
  if (!profile) return [];
  const { localhostProfile: file, type } = profile;
  const isSeccomp = name === 'seccomp';
  const field = isSeccomp ? 'seccompProfile' : 'appArmorProfile';
  const [typeAt, fileAt] = [`${at}.${field}.type`, `${at}.${field}.localhostProfile`];
  if (!type) return [required(typeAt, `type is required when ${field} is set`)];
  const when = `when ${name} type is Localhost`;
  if (type === 'Localhost') {
    if (isSeccomp && file !== undefined) return checkRelativePath(file, fileAt);
    return file ? [] : [required(fileAt, `must be set ${when}`)];
  }
  const errors = checkOptionalEnum(type, ['Localhost', 'RuntimeDefault', 'Unconfined'], typeAt);
  if (file === undefined) return errors;
  const shown = isSeccomp ? asInternalType(profile, 'SeccompProfile') : file;
  return [...errors, invalidValue(fileAt, shown, `can only be set ${when}`)];
}

/** Source: `validateSysctls` */
function checkSysctls({ sysctls }: SecurityContext, spec: PodSpec, at: string): FieldError[] {
  const seen = new Set<string>();
  return checkEach(sysctls, at, ({ name }, item) => {
    const path = `${item}.name`;
    if (!name) return [required(path)];
    if (name.length > 253 || !new RegExp(SYSCTL).test(name)) {
      const why = `must have at most 253 characters and match regex ${SYSCTL}`;
      return [invalidValue(path, name, why)];
    }
    const errors = seen.has(name) ? [duplicate(path, name)] : [];
    seen.add(name);
    if (!spec.hostNetwork || !/^net[./]/.test(name)) return errors;
    return [...errors, invalidValue(path, name, "may not be specified when 'hostNetwork' is true")];
  });
}

/** Source: `ValidateRuntimeClassName`, `validateOS` */
export function checkHostSettings({ os, runtimeClassName }: HostSpec, at: string): FieldError[] {
  const errors =
    runtimeClassName === undefined
      ? []
      : checkName(isDnsSubdomain, runtimeClassName, `${at}.runtimeClassName`);
  if (os && !os.name) return [...errors, required(`${at}.os.name`, 'cannot be empty')];
  return [...errors, ...checkOptionalEnum(os?.name, ['linux', 'windows'], `${at}.os`)];
}
