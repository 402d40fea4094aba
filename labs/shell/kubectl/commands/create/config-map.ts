import type { ConfigMap, KubeObject } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { dataFlags, readData, type CheckKey } from './data.ts';
import { createErrorFor, metaOf, readName, sendObject } from './object.ts';
import { generatorFlags } from './create.ts';
import { Failure } from '../../cli/failure.ts';
import type { Flag } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';

export const configMapFlags: readonly Flag[] = [...generatorFlags, ...dataFlags];

/**
 * Files are always read as text; `binaryData` isn't modelled.
 *
 * Source: kubectl pkg/cmd/create/create_configmap.go
 */
export function* createConfigMap(session: Session): Task<number | Failure> {
  const name = readName(session, 'create configmap');
  if (name instanceof Failure) return name;
  const data = readData(session, checkKeyOf(name));
  if (data instanceof Failure) return data;
  const hasData = Object.keys(data).length > 0;
  const object: ConfigMap = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: metaOf(session, name),
    ...(hasData && { data }),
  };
  const path = `/api/v1/namespaces/${session.namespace}/configmaps`;
  return yield* sendObject(session, path, object, createErrorFor('configmap:'));
}

/** Source: kubectl pkg/cmd/create/create_namespace.go */
export function* createNamespace(session: Session): Task<number | Failure> {
  const name = readName(session, 'create namespace');
  if (name instanceof Failure) return name;
  const object: KubeObject = { apiVersion: 'v1', kind: 'Namespace', metadata: { name } };
  return yield* sendObject(session, '/api/v1/namespaces', object);
}

function checkKeyOf(name: string): CheckKey {
  return (key, data) => {
    if (!/^[-._a-zA-Z0-9]+$/.test(key)) {
      const why =
        "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. " +
        "'key.name',  " +
        "or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')";
      return new Failure(`"${key}" is not a valid key name for a ConfigMap: ${why}`);
    }
    if (!(key in data)) return undefined;
    const why = `another key by that name already exists in Data for ConfigMap "${name}"`;
    return new Failure(`cannot add key "${key}", ${why}`);
  };
}
