import { createHash } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import WebSocketClient from 'ws';
import { EPOCH_SECONDS } from '../../../labs/cluster/kernel/index.ts';
import { ByteDecoder, ByteEncoder } from '../../../labs/host/serve/binary-text.ts';
import { ClockOffset } from '../../../labs/host/serve/clock-offset.ts';
import { describeApiV2 } from '../../../labs/host/serve/openapi-v2.ts';
import { decodeProtobuf, readMessage } from '../../../labs/host/serve/protobuf.ts';
import { fetchPage, ServedLab } from './served-lab.ts';

const WAIT_OPTIONS = { timeout: 60_000 };
const PODS = '/api/v1/namespaces/default/pods';
const PROTOBUF = {
  method: 'POST',
  headers: { 'content-type': 'application/vnd.kubernetes.protobuf' },
};

/** What kubectl 1.36 sends for `kubectl debug node/worker-1 --image=busybox`. */
const debugPod =
  'azhzAAoJCgJ2MRIDUG9kEooCClsKHG5vZGUtZGVidWdnZXItd29ya2VyLTEtNmt3cjcSABoAIgAqADIAOABCAFotChxh' +
  'cHAua3ViZXJuZXRlcy5pby9tYW5hZ2VkLWJ5Eg1rdWJlY3RsLWRlYnVnEpUBChIKCWhvc3Qtcm9vdBIFCgMKAS8SRQoI' +
  'ZGVidWdnZXISB2J1c3lib3gqAEIAShgKCWhvc3Qtcm9vdBAAGgUvaG9zdCIAMgBqAHIAgAEAiAEAkAEAogEERmlsZRoF' +
  'TmV2ZXIyAEIASgBSCHdvcmtlci0xWAFgAWgBggEAigEAmgEAsgEOCgASBkV4aXN0cxoAIgDCAQAaEwoAGgAiACoAMgBK' +
  'AFoAcgCIAQAaACIA';

/** What kube-scheduler 1.34 sends after it has bound the pod `one`. */
const scheduledEvent =
  'azhzAAoZChBldmVudHMuazhzLmlvL3YxEgVFdmVudBKBAgorChRvbmUuMThmNGJmOTM3OGU2Yzk2NhIAGgdkZWZhdWx0' +
  'IgAqADIAOABCABIMCJfuvdkGELCA4qABIhFkZWZhdWx0LXNjaGVkdWxlcioUZGVmYXVsdC1zY2hlZHVsZXItdm0yB0Jp' +
  'bmRpbmc6CVNjaGVkdWxlZEJECgNQb2QSB2RlZmF1bHQaA29uZSIkMGU3OGNiYTktMTk3NC00YmNiLThlMjYtNmRiM2Y4' +
  'Nzk1ODg2KgJ2MTIDNDMxOgBSLVN1Y2Nlc3NmdWxseSBhc3NpZ25lZCBkZWZhdWx0L29uZSB0byB3b3JrZXItMVoGTm9y' +
  'bWFsYgQKABIAagByAHgAGgAiAA==';

/** Test data with every byte value, a four-byte UTF-8 character and a truncated one. */
const binary = Buffer.concat([
  Buffer.from(Array.from({ length: 1_024 }, (_, at) => (at * 7) % 256)),
  Buffer.from('\u{1f4a9}'),
  Buffer.of(0xe2, 0x82),
]);

describe('real clients of a served lab', () => {
  let lab: ServedLab;
  const admin = () => lab.accessTo('kubernetes', 'kubernetes-admin');
  const get = async (path: string) => JSON.parse((await fetchPage(admin(), path)).text);
  beforeAll(async () => {
    lab = new ServedLab('playground/stacked-1-2');
    await vi.waitFor(() => expect(lab.isWritten).toBe(true), WAIT_OPTIONS);
    const spec = { containers: [{ name: 'web', image: 'nginx' }] };
    const pod = JSON.stringify({ metadata: { name: 'web' }, spec });
    await fetchPage(admin(), PODS, { method: 'POST' }, pod);
    const phase = async () => (await get(`${PODS}/web`)).status.phase;
    await vi.waitFor(async () => expect(await phase()).toBe('Running'), WAIT_OPTIONS);
  }, 120_000);
  afterAll(() => lab.close());

  /** Sends messages over a WebSocket, and collects each channel until the server closes it. */
  function exchangeMessages(path: string, messages: readonly Buffer[]): Promise<Buffer[]> {
    const { host, port, ...tls } = admin();
    const protocols = ['v5.channel.k8s.io', 'v4.channel.k8s.io'];
    const socket = new WebSocketClient(`wss://${host}:${port}${PODS}/web/${path}`, protocols, tls);
    const channels = Array.from({ length: 4 }, () => Buffer.alloc(0));
    socket.on('open', () => messages.forEach((message) => socket.send(message)));
    socket.on('message', (bytes) => {
      channels[bytes[0]!] = Buffer.concat([channels[bytes[0]!]!, bytes.subarray(1)]);
    });
    return new Promise((resolve) => socket.on('close', () => resolve(channels)));
  }

  async function exec(line: string, stdin: Buffer = Buffer.alloc(0)): Promise<Buffer> {
    const command = `command=sh&command=-c&command=${encodeURIComponent(line)}`;
    const messages = [Buffer.concat([Buffer.of(0), stdin]), Buffer.of(255, 0)];
    return (await exchangeMessages(`exec?stdin=true&stdout=true&${command}`, messages))[1]!;
  }

  it('can send a volume as protobuf', async () => {
    const { text } = await fetchPage(admin(), PODS, PROTOBUF, Buffer.from(debugPod, 'base64'));
    expect(JSON.parse(text).spec.volumes[0]).toMatchObject({ hostPath: { path: '/' } });
  });

  it('can act as kube-scheduler: list the resources it needs, and record an event', async () => {
    const scheduler = lab.accessTo('kubernetes', 'system:kube-scheduler');
    const lists = {
      'api/v1': 'persistentvolumes persistentvolumeclaims replicationcontrollers',
      'apis/apps/v1': 'statefulsets',
      'apis/storage.k8s.io/v1':
        'storageclasses csinodes csidrivers csistoragecapacities volumeattachments',
      'apis/resource.k8s.io/v1': 'deviceclasses resourceclaims resourceslices',
    };
    for (const [group, names] of Object.entries(lists)) {
      for (const name of names.split(' ')) {
        expect((await fetchPage(scheduler, `/${group}/${name}`)).status, name).toBe(200);
      }
    }
    const path = '/apis/events.k8s.io/v1/namespaces/default/events';
    await fetchPage(scheduler, path, PROTOBUF, Buffer.from(scheduledEvent, 'base64'));
    const { items } = await get('/api/v1/events?fieldSelector=involvedObject.name%3Done');
    const message = 'Successfully assigned default/one to worker-1';
    expect(items).toMatchObject([{ reason: 'Scheduled', message }]);
  });

  it('see dates that match their own clock', async () => {
    const ageMs = Date.now() - Date.parse((await get(`${PODS}/web`)).metadata.creationTimestamp);
    expect(ageMs).toBeGreaterThan(-10_000);
    expect(ageMs).toBeLessThan(180_000);
  });

  it('can fetch OpenAPI v2 if they are authorized', async () => {
    const { definitions } = await get('/openapi/v2');
    expect(definitions['io.k8s.api.core.v1.PodSpec'].properties.containers).toMatchObject({
      items: { $ref: '#/definitions/io.k8s.api.core.v1.Container' },
      'x-kubernetes-patch-merge-key': 'name',
    });
    expect((await fetchPage(lab.accessTo('kubernetes'), '/openapi/v2')).status).toBe(403);
  });

  it('copy binary files through tar without loss', async () => {
    const archive = await exec('cd /tmp; cat > a.bin; tar cf - a.bin; rm a.bin', binary);
    expect(archive.subarray(512, 512 + binary.length)).toEqual(binary);
    expect(Number.parseInt(archive.toString('ascii', 124, 135), 8)).toBe(binary.length);
    expect(String(await exec('base64 -w 0', binary)).trim()).toBe(binary.toString('base64'));
    const sum = await exec('cd /tmp; tar xf -; sha256sum a.bin', archive);
    expect(String(sum)).toBe(`${createHash('sha256').update(binary).digest('hex')}  a.bin\n`);
  });

  it('forward a port over plain WebSocket channels', async () => {
    const request = Buffer.from('\0GET / HTTP/1.1\r\nHost: web\r\nConnection: close\r\n\r\n');
    const [data, errors] = await exchangeMessages('portforward?ports=80', [request]);
    expect(String(data)).toMatch(/^P\0HTTP\/1.1 200 OK.*Welcome to nginx/s);
    expect(errors).toEqual(Buffer.of(80, 0));
    const [, refusal] = await exchangeMessages('portforward?ports=81', [request]);
    expect(String(refusal)).toContain('connection refused');
  });
});

it('decodes the preemption policy that `kubectl create priorityclass` sends', () => {
  const field = (number: number, text: string): string =>
    String.fromCharCode(number * 8 + 2, text.length) + text;
  const type = field(1, 'scheduling.k8s.io/v1') + field(2, 'PriorityClass');
  const bytes = Buffer.from(`k8s\0${field(1, type)}${field(2, field(5, 'Never'))}`);
  expect(decodeProtobuf(bytes)).toMatchObject({ preemptionPolicy: 'Never' });
});

it('keeps bytes intact wherever a stream is split into chunks', () => {
  const [decoder, encoder] = [new ByteDecoder(), new ByteEncoder()];
  const text = [...binary].map((byte) => decoder.write(Buffer.of(byte))).join('') + decoder.end();
  expect(text).toContain('\u{1f4a9}');
  expect(Buffer.concat(text.split('').map((unit) => encoder.write(unit)))).toEqual(binary);
});

it('encodes OpenAPI v2 with the field numbers that kubectl reads', () => {
  const fields = (bytes: Buffer, number: number): Buffer[] =>
    [...readMessage(bytes)].flatMap(([at, value]) => (at === number ? [value as Buffer] : []));
  const entry = (bytes: Buffer, number: number, name: string): Buffer => {
    const found = fields(bytes, number).find((one) => String(fields(one, 1)) === name);
    return fields(found!, 2)[0]!;
  };
  const { body } = describeApiV2('application/com.github.proto-openapi.spec.v2@v1.0+protobuf');
  const pod = entry(fields(body as Buffer, 9)[0]!, 1, 'io.k8s.api.core.v1.Pod');
  const spec = entry(fields(pod, 25)[0]!, 1, 'spec');
  expect(String(fields(spec, 1))).toBe('#/definitions/io.k8s.api.core.v1.PodSpec');
  const names = fields(entry(pod, 31, 'x-kubernetes-group-version-kind'), 2);
  expect(JSON.parse(String(names))).toEqual([{ group: '', version: 'v1', kind: 'Pod' }]);
});

describe('a client that is ten days ahead of the lab', () => {
  const realMs = (EPOCH_SECONDS + 10 * 86_400) * 1_000;
  const offset = new ClockOffset();
  offset.follow({ nowUs: 0 }, realMs);
  const body = (day: string): string =>
    JSON.stringify({
      rows: [{ cells: ['a', `2026-11-${day}T08:00:00Z`] }],
      data: { '}': '"', startTime: '2026-11-02T08:00:00Z' },
      spec: { renewTime: `2026-11-${day}T08:00:00.123456Z`, endTime: '0001-01-01T00:00:00Z' },
    });
  const shown = (path: string, text: string) => offset.toClient(path, { id: 1, text }).text;

  it('has timestamps shifted both ways, but not its own data', () => {
    expect(shown(PODS, body('02'))).toBe(body('12'));
    const path = `${PODS}/a/log?sinceTime=2026-11-12T08%3A00%3A00Z`;
    expect(offset.toLab({ method: 'PUT', path, headers: {}, body: body('12') })).toMatchObject({
      path: `${PODS}/a/log?sinceTime=2026-11-02T08:00:00Z`,
      body: body('02'),
    });
  });

  it('gets logs unchanged, apart from the timestamps it asks for', () => {
    const line = `2026-11-02T08:00:00Z ${body('02')}`;
    expect(shown(`${PODS}/a/log`, line)).toBe(line);
    expect(shown(`${PODS}/a/log?timestamps=true`, line)).toBe(line.replace('-02', '-12'));
  });

  it('sees a constant date offset until the lab skips time', () => {
    offset.follow({ nowUs: 0 }, realMs + 400);
    expect(shown(PODS, body('02'))).toBe(body('12'));
    offset.follow({ nowUs: 0, skippedUs: 86_400_000_000 }, realMs);
    expect(shown(PODS, body('02'))).toBe(body('11'));
  });
});
