/*
 * Where components note their decisions for the Inside views. Nothing in the cluster reads the
 * notes, so they can't change how a lab runs. labs/observers/inside/ keeps and explains them.
 */
import type { DialError } from './handshake.ts';
import type { Host } from './host.ts';
import type { Process } from './process.ts';

/** The type of note for each topic. Components add their own by declaration merging. */
export interface Notes {
  /** How a connection attempt ended, by its `address:port` before DNAT. */
  dial: { readonly startUs: number; readonly error: DialError | undefined };
}

export interface Journal {
  /**
   * @param subject What the note is about, such as a pod. Each subject keeps its latest notes.
   * @param periodUs For a periodic result. If it equals the last one, that is counted again.
   */
  add<Topic extends keyof Notes>(
    host: Host,
    topic: Topic,
    subject: string,
    note: Notes[Topic],
    periodUs?: number,
  ): void;
  /** Called when a process starts, and when it exits. */
  noteProcess(process: Process): void;
}

interface DrainRefusal {
  readonly node: string;
  readonly pod: string;
  readonly reason: 'no-controller' | 'local-storage' | 'daemonset';
}

/** What a command-line client knows about its own requests. A later note replaces a field. */
export interface ClientFacts {
  /** The path of kubectl's kubeconfig, whether or not the file exists. */
  readonly kubeconfig?: string;
  readonly namespace?: string;
  /** kubectl's arguments, without its flags and what follows `--`. */
  readonly operands?: readonly string[];
  /** kubectl's server URL, or the `address:port` of the etcd member that a failed call went to. */
  readonly server?: string | undefined;
  /** How far kubectl got with its latest request. A stream is a watch, a log or an exec session. */
  readonly stage?: 'kubeconfig' | 'request' | 'response' | 'stream';
  /** The URL path of that request. */
  readonly path?: string;
  /** The latest HTTP status, with the object that an API error is about. */
  readonly status?:
    { readonly code: number; readonly details?: { kind?: string; name?: string } } | undefined;
  /** The gRPC code of the latest call that failed. */
  readonly rpcCode?: string;
  /** For `kubectl drain`, on the last node that it refused to start on. */
  readonly refusals?: readonly DrainRefusal[];
  /** A hostname that didn't resolve. */
  readonly unresolved?: string;
  /** What was wrong with the server's certificate, unless the server refused the client's. */
  readonly tls?: 'name' | 'unknown authority' | 'expired' | 'not yet valid' | 'refused' | undefined;
}

/** Where changes are noted for *Why?*, which nothing in the cluster reads either. */
export interface ChangeJournal {
  /** Runs a fault or saves a file, so that its changes are noted although no process makes them. */
  actDirectly(act: () => void, fault?: object): void;
  /** Called when the reader's input ends a line in a terminal. */
  noteLine(): void;
  /** Called just before a file or directory changes. */
  noteFile(host: Host, path: string, movedTo?: string): void;
  /** Called for a signal, a systemd job, and a shutdown, whose `program` is `power`. */
  noteAction(host: Host, program: string, action: string): void;
  /** Called when a user who isn't one of the cluster's components has written an API object. */
  noteObject(key: string, before?: object, after?: object): void;
  /** Called when anyone has deleted an API object, or has first marked it for deletion. */
  noteDeletion(key: string, object: object, user: string): void;
  /** Called when a process starts to connect. */
  noteDial(process: Process, address: string, port: number): void;
  /** `read` is called only for the reader's commands, and doesn't count as their work. */
  noteClient(process: Process, read: () => ClientFacts): void;
  /** Called when a process writes to stderr. */
  noteError(process: Process, text: string): void;
  /** Called when a process starts, execs or exits. */
  noteProcess(process: Process): void;
}
