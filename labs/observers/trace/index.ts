/*
 * Traces one command through the cluster, as a short list of hops.
 *
 * `recorder.ts` taps the network and keeps the messages that belong to the command. A message
 * belongs to it if the kernel attributes it to the same input, or if it writes an object that the
 * command wrote or that such an object owns. The second rule lets a trace continue when a stopped
 * component returns. The `…-hops.ts` files merge the messages into hops, `order.ts` sorts them,
 * and `blocked.ts` explains why the next one hasn't happened.
 *
 * The tracer only observes, so a lab runs the same with or without it.
 *
 * Left out: Leases, tokens, legacy Endpoints, the status updates of controllers, and Events unless
 * one explains a failure. Only the first etcd write is shown. CRI calls aren't network messages
 * here, so the runtime's hops come from containerd's list of containers.
 */
import { SECOND } from '../../cluster/kernel/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { StateReader } from '../state/index.ts';
import { apiHops } from './api-hops.ts';
import { findBlock } from './blocked.ts';
import { isWrite } from './call.ts';
import { controllerHops } from './controller-hops.ts';
import { etcdHops } from './etcd-hops.ts';
import { networkHops } from './network-hops.ts';
import { nodeHops } from './node-hops.ts';
import { inCausalOrder } from './order.ts';
import { Recorder } from './recorder.ts';
import type { CommandTrace, TraceChanges, TraceHop } from './trace-shape.ts';

/** A trace that has been neither moving nor blocked for this long has settled. */
const SETTLE_US = 5 * SECOND;
/** A later change to the same objects, such as an eviction, isn't the command's doing. */
const EXPIRE_US = 60 * SECOND;

export class Tracer {
  readonly #cluster: Cluster;
  readonly #readState: StateReader | undefined;
  readonly #recorder: Recorder;
  #hops: readonly TraceHop[] = [];
  #final: { readonly attempts: number; readonly hops: readonly TraceHop[] } | undefined;
  #before: TraceChanges['before'] | undefined;
  #blockedUs = 0;
  #isRecording = true;

  /** Labs that run only etcd have no `readState`. */
  constructor(cluster: Cluster, readState?: StateReader) {
    this.#cluster = cluster;
    this.#readState = readState;
    this.#recorder = new Recorder(cluster.kernel);
    cluster.kernel.network.taps.push(this.#recorder);
  }

  /** Call before a command line runs. Programs of inputs before `firstInput` are ignored. */
  noteCommand(firstInput: number): void {
    this.#recorder.command.noteLine(firstInput, this.#cluster.kernel.nowUs);
    this.#noteState();
  }

  stop(): void {
    const { taps } = this.#cluster.kernel.network;
    if (this.#isRecording) taps.splice(taps.indexOf(this.#recorder), 1);
    this.#isRecording = false;
  }

  read(): Omit<CommandTrace, 'id'> {
    const { command } = this.#recorder;
    this.#noteState();
    if (this.#isRecording && command.hasStarted) this.#update();
    const changes = this.#changes();
    const isStale = command.hasSuccessor && !this.#isRecording;
    return { hops: this.#hops, ...(changes && { changes }), isStale };
  }

  /** Keeps the latest state that the command hasn't touched yet. */
  #noteState(): void {
    if (!this.#readState || !this.#isRecording || this.#recorder.requests.some(isWrite)) return;
    const { pods, services, storage = [], workloads } = this.#readState();
    this.#before = { pods, services, storage, workloads };
  }

  #changes(): TraceChanges | undefined {
    if (!this.#before || !this.#hops.some(({ effect }) => effect)) return undefined;
    const keysOf = (areDeleted: boolean): string[] =>
      this.#recorder.objects.pods
        .filter(({ isDeleted }) => isDeleted === areDeleted)
        .map(({ name, namespace }) => `${namespace}/${name}`);
    return { before: this.#before, startedPods: keysOf(false), deletedPods: keysOf(true) };
  }

  #update(): void {
    const recorder = this.#recorder;
    const { nowUs } = this.#cluster.kernel;
    const hops = [...this.#requestHops()];
    const state = this.#readState?.();
    recorder.objects.findContainers();
    hops.push(...inCausalOrder([...controllerHops(recorder), ...nodeHops(recorder)]));

    const block = state && recorder.isQuiet ? findBlock(recorder, state) : undefined;
    if (block) {
      hops.push(block);
      this.#blockedUs = nowUs;
    }
    // A component that has just returned needs a moment to catch up. Keep its hop until then.
    const isCatchingUp = hops.length < this.#hops.length && nowUs - this.#blockedUs < SETTLE_US;
    if (!isCatchingUp) this.#hops = hops;

    const idleUs = nowUs - Math.max(this.#blockedUs, recorder.activeUs);
    const isStarting = recorder.objects.pods.some(
      (pod) => !pod.isDeleted && pod.containers.size === 0,
    );
    const limitUs = recorder.command.hasSuccessor && !isStarting ? SETTLE_US : EXPIRE_US;
    if (recorder.isSuperseded || idleUs > limitUs) this.stop();
  }

  /** The command's own requests, as opposed to what other components do about them. */
  #requestHops(): readonly TraceHop[] {
    const recorder = this.#recorder;
    const attempts = [...recorder.dials, ...recorder.lookups];
    if (this.#final?.attempts === attempts.length) return this.#final.hops;
    const state = this.#readState?.();
    const others = [...etcdHops(recorder), ...networkHops(recorder, state)];
    const hops = [...(state ? apiHops(recorder, state, others.length === 0) : []), ...others];
    // Once the clients have exited, a repair mustn't change the reason why they failed.
    if (attempts.every(({ process }) => process.state === 'exited')) {
      this.#final = { attempts: attempts.length, hops };
    }
    return hops;
  }
}
