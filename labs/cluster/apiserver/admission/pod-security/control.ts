import type { Container, Pod } from '../../../api/index.ts';

/** The fields of pod and container security contexts that the standards restrict. */
export interface SecurityContext {
  readonly allowPrivilegeEscalation?: boolean;
  readonly appArmorProfile?: { readonly type?: string };
  readonly capabilities?: { readonly add?: string[]; readonly drop?: string[] };
  readonly privileged?: boolean;
  readonly procMount?: string;
  readonly runAsNonRoot?: boolean;
  readonly runAsUser?: number;
  readonly seLinuxOptions?: Readonly<Partial<Record<'type' | 'user' | 'role', string>>>;
  readonly seccompProfile?: { readonly type?: string };
  readonly sysctls?: readonly { readonly name: string }[];
  readonly windowsOptions?: { readonly hostProcess?: boolean };
}

/** A pod or pod template under review. */
export interface PodSubject {
  readonly annotations: Readonly<Record<string, string>>;
  readonly spec: Pod['spec'] & { hostUsers?: boolean; os?: { name?: string } };
  /** Init, regular and ephemeral containers, in that order. */
  readonly containers: readonly Container[];
  /** The minor version of the standard, such as 30 for `v1.30`. */
  readonly minor: number;
}

export interface Violation {
  readonly reason: string;
  readonly detail: string;
}

/** One control of the Pod Security Standards. */
export type Control = (subject: PodSubject) => Violation | undefined;

/** Lists the forbidden values in a security context. */
type FindValues = (context: SecurityContext) => readonly string[];

export function contextOf(owner: { readonly securityContext?: object }): SecurityContext {
  return owner.securityContext ?? {};
}

/** Builds a violation, or returns undefined if `who`, the list of offenders, is empty. */
export function violation(reason: string, who: string, what: string): Violation | undefined {
  return who === '' ? undefined : { reason, detail: `${who} ${what}` };
}

/** Names the containers whose context matches: `containers "a", "b"`, or '' for none. */
export function containersWhere(
  { containers }: PodSubject,
  matches: (context: SecurityContext) => boolean,
): string {
  const names = containers.filter((one) => matches(contextOf(one))).map(({ name }) => name);
  return formatList('container', names);
}

/** Like `containersWhere`, but includes the pod's own context: `pod and container "a"`. */
export function describeMatchingContexts(
  subject: PodSubject,
  matches: (context: SecurityContext) => boolean,
): string {
  return joinSetters(
    matches(contextOf(subject.spec)) ? 'pod' : '',
    containersWhere(subject, matches),
  );
}

export function joinSetters(...setters: string[]): string {
  return setters.filter((setter) => setter !== '').join(' and ');
}

/**
 * Collects the forbidden values in all security contexts, and names the pod or containers at fault.
 */
export function findForbidden(
  subject: PodSubject,
  find: FindValues,
): { who: string; values: string[] } {
  const contexts = [subject.spec, ...subject.containers].map(contextOf);
  const who = describeMatchingContexts(subject, (context) => find(context).length > 0);
  return { who, values: sortedSet(contexts.flatMap(find)) };
}

export function sortedSet(values: readonly string[]): string[] {
  return [...new Set(values)].sort();
}

export function plural(noun: string, items: readonly unknown[]): string {
  return items.length === 1 ? noun : `${noun}s`;
}

export function quoteAll(items: readonly string[]): string {
  return items.map((item) => `"${item}"`).join(', ');
}

/** For example `volumes "a", "b"`, or '' for no items. */
export function formatList(noun: string, items: readonly string[]): string {
  return items.length === 0 ? '' : `${plural(noun, items)} ${quoteAll(items)}`;
}

export function useOrUses(subjects: readonly unknown[]): string {
  return subjects.length === 1 ? 'uses' : 'use';
}

/** From v1.35, some controls don't apply to a pod with its own user namespace. */
export function hasUserNamespace({ minor, spec }: PodSubject): boolean {
  return minor >= 35 && spec.hostUsers === false;
}
