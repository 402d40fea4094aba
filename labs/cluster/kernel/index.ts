export {
  addressAt,
  formatRange,
  isInRange,
  offsetIn,
  parseRange,
  sizeOfRange,
  type AddressRange,
} from './address-range.ts';
export type { BackOffListener } from './back-off-listener.ts';
export type { Calendar } from './calendar.ts';
export {
  Cause,
  currentCause,
  causeOf,
  isCauseHidden,
  keepCause,
  takeCause,
  withCause,
  withCausesOf,
} from './cause.ts';
export { Channel } from './channel.ts';
export { Condition } from './condition.ts';
export { Connection, type ConnectionEnd, type Message } from './connection.ts';
export {
  charge,
  COST,
  countPass,
  CpuAccount,
  currentAccount,
  currentProcess,
  isMetered,
  pace,
  unmetered,
} from './cpu.ts';
export { DatagramSocket, type Datagram } from './datagram-socket.ts';
export { Disk, HEALTHY_SYNC_US, type DiskError } from './disk.ts';
export type { DialError } from './handshake.ts';
export { Host, type PodRange, type SpawnOptions } from './host.ts';
export type { ChangeJournal, ClientFacts, Journal, Notes } from './journal.ts';
export { Kernel, type Panic } from './kernel.ts';
export * from './limits.ts';
export { LAN, LOOPBACK, type Link, type Netem } from './link.ts';
export { Listener } from './listener.ts';
export {
  findLoadedModule,
  loadedModules,
  loadModule,
  runPreloaded,
  type HostTask,
  type OnDemandModules,
} from './modules.ts';
export { Network } from './network.ts';
export { NetworkNamespace } from './network-namespace.ts';
export { makePipe } from './pipe.ts';
export {
  PacketFilter,
  type Chain,
  type Counter,
  type Destination,
  type FilterRule,
  type Ports,
  type ServiceMatch,
  type DnatRule,
  type Verdict,
} from './packet-filter.ts';
export { Process, type Isolation, type Mount } from './process.ts';
export type { Environment, Program } from './program.ts';
export { RuleSet, type Difference, type Recall, type Replacement } from './rule-set.ts';
export { Decisions, type Decision } from './decisions.ts';
export type { RandomClaim } from './keyed-random.ts';
export { hash32, Random } from './random.ts';
export { RawSocket, type Packet } from './raw-socket.ts';
export { exitStatus, parseSignal, signalNumbers, type Exit, type Signal } from './signal.ts';
export { NullStream, Stream, type StreamError, type Terminal, type WindowSize } from './stream.ts';
export type { ProgramTap, SentDatagram, SynStep, Tap } from './tap.ts';
export type { Thread } from './thread.ts';
export * from './time.ts';
export { Trace, TRACE_CAPACITY, type TraceEvent } from './trace.ts';
export {
  after,
  never,
  select,
  sleep,
  wait,
  type CancelWait,
  type Selected,
  type Task,
  type Timers,
  type Wait,
} from './wait.ts';
export { generations, type Generation } from './generations.ts';
export { defaultSettings, type ClusterSettings } from './settings.ts';
