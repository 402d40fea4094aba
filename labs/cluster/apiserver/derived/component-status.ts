import {
  componentStatusKind,
  isStatus,
  namespaceKind,
  notFound,
  type Column,
  type KubeObject,
} from '../../api/index.ts';
import { nameColumn } from '../../api/kinds/column-table.ts';
import { RestClient, RestError } from '../../client/rest/rest.ts';
import { SECOND, type Process, type Task } from '../../kernel/index.ts';
import { readView, viewList, viewObject } from '../handlers/table.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import type { DerivedContext } from './index.ts';

interface ComponentStatus extends KubeObject {
  conditions: [{ type: 'Healthy'; status: 'True' | 'False'; message: string }];
}

/** Source: pkg/registry/core/componentstatus/validator.go `probeTimeOut` */
const PROBE_US = 20 * SECOND;

/** The API server probes these ports only on its own host. */
const ports: Readonly<Record<string, number>> = { scheduler: 10_259, 'controller-manager': 10_257 };

const conditionOf = (object: KubeObject) => (object as ComponentStatus).conditions[0];

const columns: readonly Column[] = [
  nameColumn,
  {
    name: 'Status',
    description: 'Status of the component conditions',
    cell: (object) => (conditionOf(object).status === 'True' ? 'Healthy' : 'Unhealthy'),
  },
  {
    name: 'Message',
    description: 'Message of the component conditions',
    cell: (object) => conditionOf(object).message,
  },
  { name: 'Error', description: 'Error of the component conditions', cell: () => '' },
];

export function* handleComponentStatus(
  request: ApiRequest,
  { registries }: DerivedContext,
): Task<ApiReply> {
  const { info, stream, warnings } = request;
  const { process } = stream.link.connection;
  warnings.push('v1 ComponentStatus is deprecated in v1.19+');
  const items: ComponentStatus[] = [];
  for (const name of [...Object.keys(ports), 'etcd-0']) {
    if (info.name !== '' && info.name !== name) continue;
    const port = ports[name];
    const error = port === undefined ? yield* probeEtcd() : yield* probe(process, port);
    const status = error === undefined ? 'True' : 'False';
    const conditions: ComponentStatus['conditions'] = [
      { type: 'Healthy', status, message: error ?? 'ok' },
    ];
    items.push({ kind: 'ComponentStatus', apiVersion: 'v1', metadata: { name }, conditions });
  }
  const view = readView(request) ?? 'object';
  const kind = { ...componentStatusKind, columns };
  if (info.name === '') return objectReply(viewList(view, kind, items, {}, 0));
  const missing = notFound({ group: '', resource: 'componentstatus' }, info.name);
  return objectReply(items[0] ? viewObject(view, kind, items[0], 0) : missing);

  function* probeEtcd(): Task<string | undefined> {
    const { storage } = registries.get(namespaceKind)!;
    const revision = yield* storage.currentRevision('/registry/health', process.nowUs + PROBE_US);
    return isStatus(revision) ? revision.message : undefined;
  }
}

/** Returns an error message if the component is unhealthy. */
function* probe(process: Process, port: number): Task<string | undefined> {
  const client = new RestClient(process, {
    server: `https://127.0.0.1:${port}`,
    userAgent: 'kube-probe',
    authorities: [],
    isInsecure: true,
  });
  const response = yield* client.request('GET', '/healthz', { timeoutUs: PROBE_US });
  client.close();
  if (response instanceof RestError) return response.message;
  if (response.status === 200) return undefined;
  return `HTTP probe failed with statuscode: ${response.status}`;
}
