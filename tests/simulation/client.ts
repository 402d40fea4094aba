import {
  SECOND,
  sleep,
  type Process,
  type Program,
  type Task,
} from '../../labs/cluster/kernel/index.ts';
import { EtcdClient } from '../../labs/cluster/client/etcd/index.ts';
import { RpcError } from '../../labs/cluster/net/grpc/grpc.ts';
import type { Operation } from './history.ts';

export interface ClientOptions {
  readonly name: string;
  readonly endpoints: readonly string[];
  readonly keys: readonly string[];
  /** When to stop sending requests. */
  readonly untilUs: number;
  readonly record: Operation[];
}

/** The request timeout, and the longest pause between requests. */
const TIMEOUT_US = 1.5 * SECOND;
const THINK_TIME_MAX_US = 100_000;

/** Of every 10 requests, 5 are puts, 4 are linearizable gets and 1 is a serializable get. */
const PUTS = 5;
const GETS = 4;
const ALL = 10;

/**
 * Sends sequential puts and gets for a few keys, and reconnects after an error. Every value it
 * writes is unique.
 */
export function clientProgram(options: ClientOptions): Program {
  return function* (process) {
    const { random } = process;
    let client = connect(process, options);
    for (let number = 1; process.nowUs < options.untilUs; number++) {
      yield* sleep(random.int(0, THINK_TIME_MAX_US));
      const operation = draw(process, options, number);
      options.record.push(operation);
      if (yield* perform(client, operation)) continue;
      client.close();
      client = connect(process, options);
    }
    client.close();
    return 0;
  };
}

function connect(process: Process, { endpoints }: ClientOptions): EtcdClient {
  const { random } = process;
  // Half the time, use one member only. A client with every endpoint soon finds a healthy member,
  // and so would see few faults.
  const some = random.chance(0.5) ? [random.pick(endpoints)] : endpoints;
  return new EtcdClient(process, { endpoints: some });
}

function draw(process: Process, { name, keys }: ClientOptions, number: number): Operation {
  const { random, nowUs } = process;
  const roll = random.int(0, ALL);
  const isPut = roll < PUTS;
  return {
    client: name,
    kind: isPut ? 'put' : 'get',
    isSerializable: roll >= PUTS + GETS,
    key: random.pick(keys),
    startUs: nowUs,
    value: isPut ? `${name}.${number}` : undefined,
    endUs: undefined,
    revision: 0,
    modRevision: 0,
  };
}

/** Sends the request and records the response in `operation`. Returns false on an error. */
export function* perform(
  client: EtcdClient,
  operation: Operation,
  timeoutUs = TIMEOUT_US,
): Task<boolean> {
  const { key, value = '', isSerializable } = operation;
  const options = { deadlineUs: client.process.nowUs + timeoutUs };
  if (operation.kind === 'put') {
    const reply = yield* client.put({ key, value }, options);
    if (reply instanceof RpcError) return false;
    operation.revision = reply.header.revision;
    operation.modRevision = reply.header.revision;
  } else {
    const reply = yield* client.range({ key, serializable: isSerializable }, options);
    if (reply instanceof RpcError) return false;
    operation.value = reply.kvs[0]?.value;
    operation.modRevision = reply.kvs[0]?.mod_revision ?? 0;
    operation.revision = reply.header.revision;
  }
  operation.endUs = client.process.nowUs;
  return true;
}
