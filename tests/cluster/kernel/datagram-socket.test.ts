import { describe, expect, it } from 'vitest';
import {
  DatagramSocket,
  Host,
  Kernel,
  NullStream,
  SECOND,
  wait,
  type Datagram,
  type Process,
} from '../../../labs/cluster/kernel/index.ts';

const message = { kind: 'question', body: 'who?' };

/** Creates a client host, and a server host that replies to every datagram on port 53. */
function setUp() {
  const kernel = new Kernel('datagrams');
  const [client, server] = ['10.0.0.1', '10.0.0.2'].map((address, at) => {
    const host = new Host(kernel, `host-${at}`, [address]);
    host.powerOn();
    return host;
  }) as [Host, Host];
  const spawn = (host: Host, program: (process: Process) => Generator) =>
    host.spawn({
      program: program as never,
      argv: ['program'],
      streams: [new NullStream(), new NullStream(), new NullStream()],
    });
  spawn(server, function* (process) {
    const socket = DatagramSocket.open(process, 53) as DatagramSocket;
    for (;;) {
      const datagram = socket.poll();
      if (datagram === undefined) yield* wait(socket.readable);
      else if (datagram.message) socket.send(datagram.from, { kind: 'answer', body: 'me' });
    }
  });
  const got: Datagram[] = [];
  const ask = (address: string, port: number): void => {
    spawn(client, function* (process) {
      const socket = DatagramSocket.open(process) as DatagramSocket;
      socket.send({ address, port }, message);
      yield* wait(socket.readable);
      got.push(socket.poll()!);
    });
    kernel.run(kernel.nowUs + SECOND);
  };
  return { ask, client, got, kernel, server };
}

describe('a datagram', () => {
  it('gets a reply from the listener', () => {
    const { ask, got } = setUp();
    ask('10.0.0.2', 53);
    expect(got).toEqual([
      { from: { address: '10.0.0.2', port: 53 }, message: { kind: 'answer', body: 'me' } },
    ]);
  });

  it('is refused on a closed port, and dropped on a cut link', () => {
    const { ask, client, got, kernel, server } = setUp();
    ask('10.0.0.2', 54);
    expect(got).toEqual([{ from: { address: '10.0.0.2', port: 54 }, message: undefined }]);
    kernel.network.setLink(client, server, { isCut: true });
    ask('10.0.0.2', 53);
    expect(got).toHaveLength(1);
  });

  it('sent through DNAT gets its reply from the original destination', () => {
    const { ask, client, got } = setUp();
    client.netns.filter.translations.add(({ address, port, protocol }) =>
      address === '10.96.0.10' && protocol === 'UDP' ? { address: '10.0.0.2', port } : undefined,
    );
    ask('10.96.0.10', 53);
    expect(got.map(({ from }) => from)).toEqual([{ address: '10.96.0.10', port: 53 }]);
  });
});
