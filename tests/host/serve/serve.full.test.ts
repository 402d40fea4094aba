import { spawnSync } from 'node:child_process';
import { connect } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { checkKubeconfigPath } from '../../../labs/host/serve/index.ts';
import { describeApi } from '../../../labs/host/serve/openapi.ts';
import { decodeProtobuf } from '../../../labs/host/serve/protobuf.ts';
import { SpdySession } from '../../../labs/host/serve/spdy.ts';
import { fetchPage, listen, ServedLab } from './served-lab.ts';

const WAIT_OPTIONS = { timeout: 60_000 };
const pods = '/api/v1/namespaces/default/pods';

/** What `kubectl create deployment shop --image=nginx --replicas=2 --port=80` sends. */
const deployment =
  'azhzAAoVCgdhcHBzL3YxEgpEZXBsb3ltZW50ErwBCiEKBHNob3ASABoAIgAqADIAOABCAFoLCgNhcHASBHNob3ASiAEI' +
  'AhINCgsKA2FwcBIEc2hvcBptCh0KABIAGgAiACoAMgA4AEIAWgsKA2FwcBIEc2hvcBJMEi4KBW5naW54EgVuZ2lueCoA' +
  'MgoKABAAGFAiACoAQgBqAHIAgAEAiAEAkAEAogEAGgAyAEIASgBSAFgAYABoAIIBAIoBAJoBAMIBACICCgAoADgAGgwI' +
  'ABAAGAAgACgAOAAaACIA';

/** What kubectl sends for two `port-forward` connections, each with an HTTP GET. */
const forwarding =
  'gAMAAQAAAEMAAAABAAAAAAAAePnjxqfCYmBgYAans5Ki1MRcaFHCmlpUlF8EKZaLShgYGJgsDBgYGDiLIJGYmcLAwMBoAA' +
  'AAAP//AAAAAQEAAACAAwABAAAAGAAAAAMAAAAAAADCqhVUCiUS0gkAAAD//wAAAAMAAABPR0VUIC8gSFRUUC8xLjENCkhv' +
  'c3Q6IDEyNy4wLjAuMToxODA4MA0KVXNlci1BZ2VudDogY3VybC83Ljg4LjENCkFjY2VwdDogKi8qDQoNCgAAAAMBAAAAgA' +
  'MAAQAAABQAAAAFAAAAAAAAIt9SQwAAAAD//wAAAAUBAAAAgAMAAQAAABQAAAAHAAAAAAAAIttSQwAAAAD//wAAAAcAAABP' +
  'R0VUIC8gSFRUUC8xLjENCkhvc3Q6IDEyNy4wLjAuMToxODA4MA0KVXNlci1BZ2VudDogY3VybC83Ljg4LjENCkFjY2VwdD' +
  'ogKi8qDQoNCgAAAAcBAAAA';

describe('a lab whose API is served', () => {
  let lab: ServedLab;
  beforeAll(async () => {
    lab = new ServedLab('stacked');
    await vi.waitFor(() => expect(lab.isWritten).toBe(true), WAIT_OPTIONS);
  }, 60_000);
  afterAll(() => lab.close());

  it('authenticates clients by their certificates', async () => {
    const admin = await fetchPage(lab.accessTo('kubernetes', 'kubernetes-admin'), pods);
    expect(JSON.parse(admin.text).items.length).toBeGreaterThan(0);
    const alice = await fetchPage(lab.accessTo('cp-1', 'alice'), pods);
    expect(alice).toMatchObject({ status: 403, text: expect.stringContaining('User \\"alice\\"') });
    const nobody = await fetchPage(lab.accessTo('cp-1'), pods);
    expect(nobody.text).toContain('system:anonymous');
  });

  it('accepts protobuf from Go clients', async () => {
    const admin = lab.accessTo('kubernetes', 'kubernetes-admin');
    const headers = { 'content-type': 'application/vnd.kubernetes.protobuf' };
    const path = '/apis/apps/v1/namespaces/default/deployments';
    const body = Buffer.from(deployment, 'base64');
    const answer = await fetchPage(admin, path, { method: 'POST', headers }, body);
    expect(answer.status).toBe(201);
    expect(JSON.parse(answer.text).spec).toMatchObject({
      replicas: 2,
      template: { spec: { containers: [{ name: 'nginx', ports: [{ containerPort: 80 }] }] } },
    });
  });

  it('runs commands in containers', async () => {
    const admin = lab.accessTo('kubernetes', 'kubernetes-admin');
    const exec = `${pods}/web-1/exec?command=echo&command=%C3%BC&stdout=true`;
    const printed = await listen(admin, exec);
    expect(printed.get(1)).toBe('ü\n');
    expect(JSON.parse(printed.get(3)!)).toMatchObject({ status: 'Success' });
    await expect(listen(admin, `${pods}/frob/exec?command=ls&stdout=true`)).rejects.toThrow('404');
  });

  it('refuses connections to a stopped API server, and hangs if its node is off', async () => {
    const [first, second] = [lab.accessTo('cp-1'), lab.accessTo('cp-2')];
    const unit = 'kube-apiserver';
    lab.ask({ type: 'fault', fault: { kind: 'stop', machine: 'cp-1', unit } });
    lab.ask({ type: 'skip', byUs: 30 * SECOND });
    await vi.waitFor(
      () => expect(fetchPage(first, '/livez')).rejects.toThrow('ECONNREFUSED'),
      WAIT_OPTIONS,
    );
    lab.ask({ type: 'fault', fault: { kind: 'power-off', machine: 'cp-2' } });
    await vi.waitFor(
      () => expect(fetchPage(second, '/livez', { timeout: 300 })).rejects.toThrow('timed out'),
      WAIT_OPTIONS,
    );
    lab.ask({ type: 'fault', fault: { kind: 'start', machine: 'cp-1', unit } });
    lab.ask({ type: 'skip', byUs: 30 * SECOND });
    await vi.waitFor(
      () => expect(fetchPage(first, '/livez')).resolves.toMatchObject({ status: 200 }),
      WAIT_OPTIONS,
    );
  });

  it('rejects plain HTTP with an explanation', async () => {
    const { host, port } = lab.accessTo('kubernetes');
    const socket = connect(Number(port), host!);
    socket.write('GET / HTTP/1.1\r\n\r\n');
    const answer = await new Promise((resolve) => socket.once('data', resolve));
    expect(String(answer)).toContain('Client sent an HTTP request to an HTTPS server.');
  });

  it('removes its kubeconfig and closes its ports on exit', async () => {
    const access = lab.accessTo('kubernetes');
    expect(checkKubeconfigPath(lab.file)).toContain('already exists');
    lab.close();
    expect(lab.isWritten).toBe(false);
    await expect(fetchPage(access, '/')).rejects.toThrow('ECONNREFUSED');
  });
});

describe('a kubectl port-forward connection', () => {
  it('has a data stream and an error stream, with shared header compression', () => {
    const heads: string[] = [];
    let bytes = '';
    const session = new SpdySession(() => undefined);
    session.onStream = (stream) => {
      const { port, requestid, streamtype } = stream.headers;
      heads.push(`${streamtype} ${requestid} ${port}`);
      stream.onData = (piece) => (bytes += piece.toString());
    };
    for (const byte of Buffer.from(forwarding, 'base64')) session.push(Buffer.from([byte]));
    expect(heads).toEqual(['error 0 80', 'data 0 80', 'error 1 80', 'data 1 80']);
    expect(bytes.match(/GET \/ HTTP\/1.1\r\n/g)).toHaveLength(2);
  });
});

describe('the API schema', () => {
  it('only references types that it defines', () => {
    const { paths } = describeApi('/openapi/v3') as { paths: Record<string, unknown> };
    // The lab's API server describes CustomResourceDefinitions itself.
    for (const group of Object.keys(paths).filter((name) => !name.includes('apiextensions'))) {
      const text = JSON.stringify(describeApi(`/openapi/v3/${group}`));
      const { schemas } = JSON.parse(text).components;
      const named = [...text.matchAll(/#\/components\/schemas\/([^"]+)/g)].map(([, name]) => name!);
      expect(named.filter((name) => !(name in schemas))).toEqual([]);
    }
    expect(describeApi('/openapi/v3/apis/frob/v1')).toBeUndefined();
  });

  it('makes the protobuf decoder reject JSON and truncated input', () => {
    expect(decodeProtobuf(Buffer.from('{"kind":"Pod"}'))).toBeUndefined();
    expect(decodeProtobuf(Buffer.from(deployment, 'base64').subarray(0, 90))).toBeUndefined();
  });
});

describe('npm run lab', () => {
  it.each([
    [['quorum', '--serve'], "The lab 'quorum' has no API server to serve"],
    [['stacked', '--frob'], "Unknown option '--frob'"],
    [['stacked', '--serve', '--kubeconfig', '/no/such/place'], 'No such directory: /no/such'],
  ])('with the arguments %j fails with "%s"', (given, why) => {
    const { status, stderr } = spawnSync(process.execPath, ['labs/host/node/node.ts', ...given]);
    expect(stderr.toString()).toContain(why);
    expect(status).toBe(2);
  });
});
