import { describe, expect, it } from 'vitest';
import { configMapKind } from '../../../labs/cluster/api/index.ts';
import { Informer } from '../../../labs/cluster/client/informer/informer.ts';
import { RestClient, type RestConfig } from '../../../labs/cluster/client/rest/rest.ts';
import { SECOND, sleep, type Task } from '../../../labs/cluster/kernel/index.ts';
import { ApiLab } from './harness.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';
const RBAC = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';

/** Starts an informer of ConfigMaps, and collects its errors and the objects that it adds. */
function observe(lab: ApiLab, config: RestConfig): { errors: string[]; added: string[] } {
  const errors: string[] = [];
  const added: string[] = [];
  const log = {
    error: (_caller: string, _message: string, err = ''): void => void errors.push(err),
  };
  lab.workstation.spawn({
    argv: ['client'],
    streams: [],
    program: function* (process): Task<number> {
      const client = new RestClient(process, config);
      const informer = new Informer(process, client, configMapKind, { namespace: 'default', log });
      informer.onEvent({ onAdd: ({ kind, metadata }) => added.push(`${kind}/${metadata.name}`) });
      yield* sleep(1_000 * SECOND);
      return 0;
    },
  });
  lab.run(1);
  return { errors, added };
}

describe('a reflector', () => {
  it.each([
    ['get', /^failed to list \*v1.ConfigMap: .* cannot list /, []],
    ['list', /^configmaps is forbidden: .* cannot watch /, ['ConfigMap/a', 'ConfigMap/b']],
  ])('falls back to a list when its only permitted verb is %s', (verb, error, expected) => {
    const lab = new ApiLab('reflector').start();
    const metadata = { name: 'reader' };
    const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: [verb] }];
    const roleRef = { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' };
    const subjects = [{ kind: 'User', name: 'alice' }];
    lab.request('POST', `${RBAC}/roles`, { body: { metadata, rules } });
    lab.request('POST', `${RBAC}/rolebindings`, { body: { metadata, roleRef, subjects } });
    lab.request('POST', MAPS, { body: { metadata: { name: 'a' } } });
    const { errors, added } = observe(lab, lab.config('alice', lab.node));
    lab.request('POST', MAPS, { body: { metadata: { name: 'b' } } });
    lab.run(10);
    expect(added).toEqual(expected);
    expect(errors.length).toBeGreaterThan(1);
    expect(errors.length).toBeLessThan(6);
    for (const text of errors) expect(text).toMatch(error);
  });

  it('reports a failed handshake as a failed list, and resumes a refused watch silently', () => {
    const lab = new ApiLab('reflector').start();
    const config = lab.config('admin', lab.node);
    const untrusting = observe(lab, { ...config, authorities: [] });
    expect(untrusting.errors[0]).toContain(`${MAPS}?limit=500&resourceVersion=0": tls: `);
    const trusting = observe(lab, config);
    lab.node.apiserver!.signal('SIGKILL');
    lab.run(10);
    expect(trusting.errors).toEqual([]);
  });
});
