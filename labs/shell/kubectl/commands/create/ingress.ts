import type { KubeObject } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import { make, type Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { generatorFlags } from './create.ts';
import { createErrorFor, metaOf, readName, sendObject } from './object.ts';

export interface Ingress extends KubeObject {
  spec: {
    ingressClassName?: string;
    defaultBackend?: IngressBackend;
    tls?: { hosts?: string[]; secretName?: string }[];
    rules?: {
      host?: string;
      http?: { paths: { path?: string; pathType: string; backend: IngressBackend }[] };
    }[];
  };
  status?: object;
}

export interface IngressBackend {
  service?: { name: string; port: { name?: string; number?: number } };
  resource?: { apiGroup?: string; kind: string; name: string };
}

export const ingressFlags: readonly Flag[] = [
  ...generatorFlags,
  make.list('annotation'),
  make.text('class'),
  make.text('default-backend'),
  make.list('rule'),
];

const RULE = /^([\w*.-]*)(\/.*)=([\w-]+:[\w-]+)(,tls(?:=([\w.-]*))?)?$/;

/** Source: kubectl pkg/cmd/create/create_ingress.go */
export function* createIngress(session: Session): Task<number | Failure> {
  const name = readName(session, 'create ingress');
  if (name instanceof Failure) return name;
  const spec = readSpec(session);
  if (spec instanceof Failure) return spec;
  const metadata = metaOf(session, name);
  for (const annotation of session.list('annotation')) {
    const [, key, value = ''] = /^(.*?)=(.*)$/s.exec(annotation) ?? [];
    if (key === undefined)
      return new Failure(`annotation ${annotation} is invalid and should be in format key=[value]`);
    metadata.annotations = { ...metadata.annotations, [key]: value };
  }
  const ingress: Ingress = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata,
    spec,
    status: { loadBalancer: {} },
  };
  const path = `/apis/networking.k8s.io/v1/namespaces/${session.namespace}/ingresses`;
  return yield* sendObject(session, path, ingress, createErrorFor('ingress:'));
}

function readSpec(session: Session): Ingress['spec'] | Failure {
  const [fallback, className] = [session.text('default-backend'), session.text('class')];
  const rules = session.list('rule');
  if (rules.length === 0 && fallback === '') {
    return new Failure(
      'not enough information provided: every ingress has to either specify a default-backend ' +
        '(which catches all traffic) or a list of rules (which catch specific paths)',
    );
  }
  if (fallback !== '' && fallback.split(':').length !== 2) {
    return new Failure('default-backend should be in format servicename:serviceport');
  }
  const spec: Ingress['spec'] = {
    ...(className !== '' && { ingressClassName: className }),
    ...(fallback !== '' && { defaultBackend: backendOf(fallback) }),
  };
  for (const rule of rules) {
    const [, host = '', path, target = '', tls, secretName] = RULE.exec(rule) ?? [];
    if (path === undefined) {
      const format = 'host/path=svcname:svcport[,tls[=secret]]';
      return new Failure(`rule ${rule} is invalid and should be in format ${format}`);
    }
    spec.rules ??= [];
    if (!spec.rules.some((one) => (one.host ?? '') === host)) {
      spec.rules.push({ ...(host !== '' && { host }), http: { paths: [] } });
    }
    spec.rules
      .find((one) => (one.host ?? '') === host)!
      .http!.paths.push({
        path: path.replace(/\*$/, ''),
        pathType: path.endsWith('*') ? 'Prefix' : 'Exact',
        backend: backendOf(target),
      });
    const isCovered = spec.tls?.some(({ hosts = [''] }) => hosts.includes(host));
    if (tls === undefined || isCovered || (host === '' && !secretName)) continue;
    (spec.tls ??= []).push({
      ...(host !== '' && { hosts: [host] }),
      ...(secretName && { secretName }),
    });
  }
  return spec;
}

function backendOf(target: string): IngressBackend {
  const [name = '', port = ''] = target.split(':');
  return {
    service: { name, port: /^\d+$/.test(port) ? { number: Number(port) } : { name: port } },
  };
}
