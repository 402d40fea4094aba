import { forbiddenField, invalidValue, required, type FieldError } from '../field-error.ts';
import { checkPort } from '../kinds/field-checks.ts';
import type { Container, LifecycleHandler, PodSpec, Probe } from '../kinds/pod-spec.ts';
import { checkName, checkOptionalEnum } from './fields.ts';

type Hook = LifecycleHandler & Pick<Probe, 'tcpSocket'>;

/** Source: `validateLifecycle`, `validateHandler` */
export function checkHooks({ lifecycle }: Container, spec: PodSpec, at: string): FieldError[] {
  return (['postStart', 'preStop'] as const).flatMap((name) => {
    const hook: Hook | undefined = lifecycle?.[name];
    if (!hook) return [];
    const path = `${at}.${name}`;
    const types = ['exec', 'httpGet', 'tcpSocket', 'sleep'] as const;
    const [type, ...others] = types.filter((one) => hook[one]);
    if (!type) return [required(path, 'must specify a handler type')];
    const why = 'may not specify more than 1 handler type';
    return [
      ...checkAction(hook, spec.terminationGracePeriodSeconds ?? 30, `${path}.${type}`),
      ...others.map((other) => forbiddenField(`${path}.${other}`, why)),
    ];
  });
}

function checkAction(hook: Hook, graceSeconds: number, at: string): FieldError[] {
  const { exec, httpGet, sleep, tcpSocket } = hook;
  if (exec) return exec.command?.length ? [] : [required(`${at}.command`)];
  if (httpGet) {
    return [
      ...checkPort(httpGet.port, `${at}.port`),
      ...checkOptionalEnum(httpGet.scheme || undefined, ['HTTP', 'HTTPS'], `${at}.scheme`),
      ...checkHeaders(httpGet, at),
    ];
  }
  if (tcpSocket) return checkPort(tcpSocket.port, `${at}.port`);
  const seconds = sleep?.seconds ?? 0;
  if (seconds >= 0 && seconds <= graceSeconds) return [];
  const why = `must be non-negative and less than terminationGracePeriodSeconds (${graceSeconds})`;
  return [invalidValue(at, seconds, why)];
}

/** Source: `validateProbe`, `validateReadinessProbe` */
export function checkProbeDetails(container: Container, at: string): FieldError[] {
  return (['livenessProbe', 'readinessProbe', 'startupProbe'] as const).flatMap((name) => {
    const { httpGet = {}, terminationGracePeriodSeconds: seconds } = container[name] ?? {};
    const errors = checkHeaders(httpGet, `${at}.${name}.httpGet`);
    if (seconds === undefined) return errors;
    const path = `${at}.${name}.terminationGracePeriodSeconds`;
    if (seconds <= 0) errors.push(invalidValue(path, seconds, 'must be greater than 0'));
    if (name === 'readinessProbe') {
      errors.push(invalidValue(path, seconds, 'must not be set for readinessProbes'));
    }
    return errors;
  });
}

function checkHeaders(httpGet: object, at: string): FieldError[] {
  const { httpHeaders = [] } = httpGet as { httpHeaders?: { name?: string }[] };
  return httpHeaders.flatMap(({ name }) => checkName(isHeaderName, name, `${at}.httpHeaders`));
}

function isHeaderName(text: string): string[] {
  if (/^[-A-Za-z0-9]+$/.test(text)) return [];
  return [
    "a valid HTTP header must consist of alphanumeric characters or '-' " +
      "(e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')",
  ];
}
