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

/** A trace has settled after this long without new activity or a blocked hop. */
const SETTLE_US = 5 * SECOND;
/**
 * Recording stops after this much inactivity, so that a later change to the same objects, such as
 * an eviction, isn't attributed to the command.
 */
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

  /**
   * Call before a command line runs. Processes started by inputs before `firstInput` are ignored.
   */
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

  /** Snapshots the cluster's objects, unless the command has already written to the API. */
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
    // A restarted component needs a moment to catch up, so keep showing the blocked hop until it
    // has.
    const isCatchingUp = hops.length < this.#hops.length && nowUs - this.#blockedUs < SETTLE_US;
    if (!isCatchingUp) this.#hops = hops;

    const idleUs = nowUs - Math.max(this.#blockedUs, recorder.activeUs);
    const isStarting = recorder.objects.pods.some(
      (pod) => !pod.isDeleted && pod.containers.size === 0,
    );
    const limitUs = recorder.command.hasSuccessor && !isStarting ? SETTLE_US : EXPIRE_US;
    if (recorder.isSuperseded || idleUs > limitUs) this.stop();
  }

  /** The hops of the command's own requests, without the reactions of other components. */
  #requestHops(): readonly TraceHop[] {
    const recorder = this.#recorder;
    const attempts = [...recorder.dials, ...recorder.lookups];
    if (this.#final?.attempts === attempts.length) return this.#final.hops;
    const state = this.#readState?.();
    const others = [...etcdHops(recorder), ...networkHops(recorder, state)];
    const hops = [...(state ? apiHops(recorder, state, others.length === 0) : []), ...others];
    // Freeze the hops once the clients have exited, so that a later repair doesn't change the
    // explanation of their failure.
    if (attempts.every(({ process }) => process.state === 'exited')) {
      this.#final = { attempts: attempts.length, hops };
    }
    return hops;
  }
}
