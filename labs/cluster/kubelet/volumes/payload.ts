import { decodeBase64, type Pod } from '../../api/index.ts';
import type { Task } from '../../kernel/index.ts';
import type { ApiObjects } from '../api-objects.ts';
import { readPodField } from '../pod-field.ts';
import { readResourceField, type ResourceFieldSelector } from '../resource-field.ts';
import type { TokenSource } from './tokens.ts';
import type { DataObject } from './watched-objects.ts';

/** A volume's file contents, by relative path. */
export type Payload = Readonly<Record<string, string>>;

interface KeyToPath {
  readonly key: string;
  readonly path: string;
}

/** A volume's reference to a ConfigMap or Secret. */
interface DataSource {
  readonly name?: string;
  readonly secretName?: string;
  readonly items?: readonly KeyToPath[];
  readonly optional?: boolean;
}

interface FieldFile {
  readonly path: string;
  readonly fieldRef?: { readonly fieldPath: string };
  readonly resourceFieldRef?: ResourceFieldSelector;
}

/** The volume sources whose files come from the API. */
export interface PayloadSource {
  readonly configMap?: DataSource;
  readonly secret?: DataSource;
  readonly downwardAPI?: { readonly items?: readonly FieldFile[] };
  readonly serviceAccountToken?: TokenSource;
  readonly projected?: { readonly sources?: readonly PayloadSource[] };
}

/**
 * Fetches a volume's files. ClusterTrustBundle projections aren't simulated.
 *
 * Source: pkg/volume/configmap, secret, downwardapi, projected
 *
 * @returns the files, or the error message for the event
 */
export function* payloadOf(
  objects: ApiObjects,
  pod: Pod,
  source: PayloadSource,
): Task<Payload | string> {
  if (source.configMap) return yield* filesOf(objects, pod, 'configmap', source.configMap);
  if (source.secret) return yield* filesOf(objects, pod, 'secret', source.secret);
  if (source.downwardAPI) return fieldsOf(pod, source.downwardAPI.items ?? []);
  if (source.serviceAccountToken) {
    const made = yield* objects.token(pod, source.serviceAccountToken);
    return typeof made === 'string' ? made : { [source.serviceAccountToken.path]: made.token };
  }
  let all: Payload = {};
  for (const part of source.projected?.sources ?? []) {
    const payload = yield* payloadOf(objects, pod, part);
    if (typeof payload === 'string') return payload;
    all = { ...all, ...payload };
  }
  return all;
}

function* filesOf(
  objects: ApiObjects,
  { metadata }: Pod,
  kind: 'configmap' | 'secret',
  { name, secretName, items, optional = false }: DataSource,
): Task<Payload | string> {
  const { namespace = '', uid } = metadata;
  const found = yield* objects.get(kind, namespace, name ?? secretName ?? '', uid);
  if (typeof found === 'string') return optional && found.endsWith('not found') ? {} : found;
  const data = valuesOf(kind, found);
  if (items === undefined) return data;
  const payload: Record<string, string> = {};
  for (const { key, path } of items) {
    const value = data[key];
    if (value !== undefined) payload[path] = value;
    else if (!optional) {
      return kind === 'secret'
        ? `references non-existent secret key: ${key}`
        : `configmap references non-existent config key: ${key}`;
    }
  }
  return payload;
}

/** A ConfigMap's or Secret's values, with base64 decoded. */
export function valuesOf(kind: 'configmap' | 'secret', object: DataObject): Payload {
  const decode = (encoded: Payload = {}): Payload =>
    Object.fromEntries(
      Object.entries(encoded).map(([key, value]) => [key, decodeBase64(value) ?? '']),
    );
  if (kind === 'secret') return decode(object.data);
  return { ...object.data, ...decode(object.binaryData) };
}

function fieldsOf(pod: Pod, items: readonly FieldFile[]): Payload | string {
  const payload: Record<string, string> = {};
  for (const { path, fieldRef, resourceFieldRef } of items) {
    const value = resourceFieldRef
      ? readResourceField(pod, resourceFieldRef)
      : readPodField(pod, fieldRef?.fieldPath ?? '');
    if (typeof value === 'object') return value.error;
    if (value === undefined) return `unsupported fieldPath: ${fieldRef?.fieldPath ?? ''}`;
    payload[path] = value;
  }
  return payload;
}
