import { MICROSECOND } from './time.ts';

/** The properties of the network path from one host to another, in one direction. */
export interface Link {
  /** One-way latency. */
  readonly latencyUs: number;
  /** The maximum random delay added to the latency. */
  readonly jitterUs: number;
  /** The probability of dropping a packet, from 0 to 1. */
  readonly loss: number;
  readonly isCut: boolean;
}

export function dropsEverything({ isCut, loss }: Link): boolean {
  return isCut || loss >= 1;
}

/** Delay and loss applied to outgoing packets, like Linux's `netem` queueing discipline. */
export interface Netem {
  readonly delayUs: number;
  /** The delay varies randomly by up to this much in either direction. */
  readonly jitterUs: number;
  /** The probability of dropping a packet, from 0 to 1. */
  readonly loss: number;
}

/** A switched local network. */
export const LAN: Link = {
  latencyUs: 200 * MICROSECOND,
  jitterUs: 60 * MICROSECOND,
  loss: 0,
  isCut: false,
};

/** The link between a host and its pods, and between pods on the same host. */
export const BRIDGE: Link = { latencyUs: 30, jitterUs: 10, loss: 0, isCut: false };

export const LOOPBACK: Link = { latencyUs: 15, jitterUs: 5, loss: 0, isCut: false };
