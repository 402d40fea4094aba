import { SECOND } from '../kernel/index.ts';
import { checkAdvert, makeAdvert, type Advert } from './advert.ts';
import {
  PRIORITY_OWNER,
  PRIORITY_STOP,
  type Instance,
  type TrackedScript,
} from './configuration.ts';
import { VirtualAddresses, type VipContext } from './virtual-addresses.ts';

export type RouterState = 'INIT' | 'BACKUP' | 'MASTER' | 'FAULT';

/** A router's access to its host, the journal, the clock and its peers. */
export interface RouterContext extends VipContext {
  readonly send: (instance: Instance, advert: Advert) => void;
}

/**
 * The state of a check script. A script with no result yet is 'pending' after startup, and
 * 'reloaded' after a configuration reload.
 */
export type ScriptState = 'pending' | 'reloaded' | 'ok' | 'failed';

/** Converts an IP address to a number, to break ties between routers of equal priority. */
function rank(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

/**
 * The VRRP state machine of one `vrrp_instance`, which decides whether this host holds the VIPs.
 *
 * By default, the master sends an advert every second. A backup takes over after three missed
 * adverts plus a skew time, which is longer for lower priorities. A master that stops cleanly
 * advertises priority 0, so backups wait only for the skew time. A returning router with a higher
 * priority ignores the master's adverts, and so preempts it.
 *
 * @see RFC 3768 and RFC 5798, section 6.4
 * @see keepalived 2.2.7 keepalived/vrrp/vrrp.c `vrrp_state_backup`, `vrrp_state_master_rx`,
 * `vrrp_state_master_tx`; vrrp_track.c `process_script_update_priority`
 */
export class VirtualRouter {
  readonly instance: Instance;
  readonly addresses: VirtualAddresses;
  state: RouterState = 'INIT';
  /** When a master's next advert is due, or when a backup declares the master down. */
  deadlineUs: number | undefined;
  /** The effective priority, including script weights. */
  priority: number;
  /** The number of unweighted scripts that have no result yet. */
  pendingScripts = 0;
  readonly #context: RouterContext;
  #totalPriority: number;
  #faults = 0;
  #wanted: 'BACKUP' | 'MASTER' | 'FAULT';
  /** The master's advert interval. VRRPv3 learns it from the adverts. */
  #masterAdvertUs: number;
  /** The remaining `Master_Down_Interval`. */
  #downUs: number;
  #preemptAtUs: number | undefined;

  constructor(instance: Instance, context: RouterContext) {
    this.instance = instance;
    this.#context = context;
    this.addresses = new VirtualAddresses(instance, context);
    this.priority = instance.priority;
    this.#totalPriority = instance.priority;
    this.#wanted = instance.state;
    this.#masterAdvertUs = instance.advertUs;
    this.#downUs = this.#masterDownUs;
  }

  get #nowUs(): number {
    return this.#context.netns.host.kernel.nowUs;
  }

  /** VRRP's skew time. It's shorter for higher priorities, so the best backup takes over first. */
  get #skewUs(): number {
    const unitUs = this.instance.version === 3 ? this.#masterAdvertUs : SECOND;
    return Math.floor(((256 - this.priority) * unitUs) / 256);
  }

  get #masterDownUs(): number {
    return this.instance.downAdverts * this.#masterAdvertUs + this.#skewUs;
  }

  /** Enters the initial state. `delayUs` postpones the first timeout. */
  start(delayUs = 0): void {
    const isUp = this.#faults === 0 && this.pendingScripts === 0;
    const isOwner = this.instance.priority === PRIORITY_OWNER;
    if (this.state === 'MASTER') {
      this.deadlineUs = this.#nowUs;
      return;
    }
    if (isUp && isOwner && this.#wanted === 'MASTER') {
      this.state = 'BACKUP';
      this.#downUs = 1;
    } else {
      this.#downUs = this.#masterDownUs;
      if (!isUp) this.state = 'FAULT';
      else if (this.state !== 'BACKUP') {
        this.state = 'BACKUP';
        this.#log('Entering BACKUP STATE (init)');
      }
    }
    this.#arm();
    if (this.deadlineUs !== undefined) this.deadlineUs += delayUs;
  }

  /** Carries over the state and VIPs of the matching router from before a reload. */
  adopt(former: VirtualRouter): void {
    if (former.state !== 'FAULT' && this.#faults === 0 && this.pendingScripts === 0) {
      this.state = former.state;
      this.#wanted = former.state === 'MASTER' ? 'MASTER' : 'BACKUP';
    }
    this.addresses.adopt(former.addresses);
  }

  /** Called when `deadlineUs` is reached. */
  handleTimeout(): void {
    if (this.state === 'BACKUP') {
      this.#detail('Receive advertisement timeout');
      this.#wanted = 'MASTER';
      this.state = 'MASTER';
    }
    if (this.state === 'MASTER') this.#beMaster();
    this.#arm();
  }

  /** `from` is the advert's source IP address. */
  handleAdvert(advert: Advert, from: string): void {
    if (this.state === 'BACKUP') this.#handleAsBackup(advert, from);
    else if (this.state === 'MASTER') this.#handleAsMaster(advert, from);
    else return;
    if (this.state !== 'MASTER' || !this.instance.isLowerUnanswered) this.#arm();
  }

  /** Sends an extra advert if this router is the master. */
  advertise(): void {
    if (this.state === 'MASTER') this.#send(this.priority);
  }

  /** A master releases its VIPs and advertises priority 0. */
  stop(): void {
    if (this.state === 'MASTER') this.#release(true);
    this.deadlineUs = undefined;
  }

  /** Applies a tracked script's initial state, before the router starts. */
  begin({ weight, isReverse, script: { name } }: TrackedScript, condition: ScriptState): void {
    if (condition === 'reloaded') return;
    if (weight !== 0) {
      if (condition !== 'pending')
        this.#addPriority(firstChange(weight, condition === 'ok'), isReverse);
    } else if (condition === 'pending') this.pendingScripts++;
    else if (condition === 'failed') {
      this.#faults++;
      this.#context.log(`(${this.instance.name}): entering FAULT state due to script ${name}`);
      this.state = 'FAULT';
    }
  }

  /** Handles a tracked script's change of state. `before` is its previous state. */
  handleScript({ weight, isReverse }: TrackedScript, before: ScriptState, isOk: boolean): void {
    const isFirst = before === 'pending' || before === 'reloaded';
    if (weight !== 0) {
      const change = isFirst ? firstChange(weight, isOk) : (isOk ? 1 : -1) * Math.abs(weight);
      this.#addPriority(change, isReverse);
      return;
    }
    if (before === 'pending') this.pendingScripts--;
    if (isOk === isReverse) this.#fall();
    else if (this.pendingScripts === 0 && before !== 'reloaded') this.#rise(before === 'pending');
  }

  #handleAsBackup(advert: Advert, from: string): void {
    const why = checkAdvert(this.instance, advert);
    const { isPreemptOff, preemptDelayUs } = this.instance;
    const isDelayed =
      preemptDelayUs > 0 && (this.#preemptAtUs === undefined || this.#preemptAtUs > this.#nowUs);
    let isIgnored = why !== undefined;
    if (why !== undefined) this.#log(why);
    else if (advert.priority === PRIORITY_STOP) {
      this.#detail('Backup received priority 0 advertisement');
      this.#downUs = this.#skewUs;
    } else if (isPreemptOff || advert.priority >= this.priority || isDelayed) {
      if (this.instance.version === 3) this.#masterAdvertUs = advert.advertUs;
      this.#downUs = this.#masterDownUs;
      if (preemptDelayUs > 0) this.#delayPreemption(advert.priority >= this.priority);
      this.#wanted = 'BACKUP';
    } else {
      const what = `received lower priority (${advert.priority}) advert from ${from}`;
      this.#log(`${what} - discarding`);
      isIgnored = true;
    }
    // A discarded advert doesn't reset the master-down timer.
    if (isIgnored) this.#downUs = Math.max((this.deadlineUs ?? 0) - this.#nowUs, 0);
  }

  #delayPreemption(isHigher: boolean): void {
    const { preemptDelayUs } = this.instance;
    if (isHigher) {
      if (this.#preemptAtUs !== undefined) this.#detail('stop preempt delay');
      this.#preemptAtUs = undefined;
    } else if (this.#preemptAtUs === undefined) {
      this.#detail(`start preempt delay (${(preemptDelayUs / SECOND).toFixed(6)})`);
      this.#preemptAtUs = this.#nowUs + preemptDelayUs;
    }
  }

  #handleAsMaster(advert: Advert, from: string): void {
    const why = checkAdvert(this.instance, advert);
    if (why !== undefined) {
      this.#log(why);
      return;
    }
    const { isHigherAnswered, sourceAddress } = this.instance;
    const order =
      Math.sign(advert.priority - this.priority) || Math.sign(rank(from) - rank(sourceAddress));
    if (advert.priority === PRIORITY_STOP || (isHigherAnswered && order > 0)) {
      this.#send(this.priority);
      if (advert.priority === PRIORITY_STOP) {
        this.#detail('Master received priority 0 message');
        return;
      }
    }
    if (order < 0) this.#outrank(advert, from);
    else if (order > 0) this.#yield(advert, from);
    else {
      const what = 'WARNING - equal priority advert received from remote host';
      this.#log(`${what} with our IP address.`);
    }
  }

  /**
   * Handles an advert from a rival master with a lower priority: replies with an advert of our own,
   * and sends gratuitous ARPs so that clients switch back to this host.
   */
  #outrank(advert: Advert, from: string): void {
    const { garpLowerDelayUs, garpLowerRepeat, isLowerUnanswered } = this.instance;
    const who = `Received advert from ${from} with lower priority ${advert.priority}`;
    const answer = isLowerUnanswered ? '' : ', forcing new election';
    this.#log(`${who}, ours ${this.priority}${answer}`);
    if (!isLowerUnanswered) this.#send(this.priority);
    this.addresses.announce(garpLowerRepeat, garpLowerDelayUs);
  }

  #yield(advert: Advert, from: string): void {
    const who = `Master received advert from ${from}`;
    this.#log(
      advert.priority > this.priority
        ? `${who} with higher priority ${advert.priority}, ours ${this.priority}`
        : `${who} with same priority ${advert.priority} but higher IP address than ours`,
    );
    if (this.instance.version === 3) this.#masterAdvertUs = advert.advertUs;
    this.#wanted = 'BACKUP';
    this.#leaveMaster(false);
  }

  #beMaster(): void {
    this.#send(this.priority);
    if (this.addresses.areHeld) return;
    this.#log('Entering MASTER STATE');
    this.addresses.take();
    this.addresses.announce(this.instance.garpRepeat, this.instance.garpDelayUs);
  }

  #leaveMaster(sendsStopAdvert: boolean): void {
    const state = this.#wanted === 'FAULT' ? 'FAULT' : 'BACKUP';
    this.#log(`Entering ${state} STATE`);
    if (state === 'BACKUP') this.#preemptAtUs = undefined;
    else this.#send(PRIORITY_STOP);
    this.#release(sendsStopAdvert);
    this.state = state;
    this.#downUs = this.#masterDownUs;
    this.#arm();
  }

  #release(sendsStopAdvert: boolean): void {
    if (sendsStopAdvert) {
      this.#send(PRIORITY_STOP);
      this.#detail('sent 0 priority');
    }
    if (this.addresses.areHeld) this.addresses.giveUp();
  }

  #fall(): void {
    if (this.#faults++ > 0 && this.state !== 'INIT') return;
    this.#wanted = 'FAULT';
    if (this.state === 'MASTER') this.#leaveMaster(true);
    else this.#leaveFault();
  }

  #rise(leavesInit: boolean): void {
    if (!leavesInit && this.#faults > 0) this.#faults--;
    if (this.#faults > 0) return;
    const isOwner = this.instance.priority === PRIORITY_OWNER;
    if (this.#wanted !== 'MASTER' || !isOwner) this.#wanted = 'BACKUP';
    this.#leaveFault();
  }

  /** Moves to the state in `#wanted`, which may be FAULT. Not used while this router is MASTER. */
  #leaveFault(): void {
    this.#masterAdvertUs = this.instance.advertUs;
    this.#downUs = this.#masterDownUs;
    if (this.#wanted === 'MASTER') {
      this.state = 'MASTER';
      this.#beMaster();
    } else {
      if (this.state !== this.#wanted) this.#log(`Entering ${this.#wanted} STATE`);
      this.state = this.#wanted;
      this.#preemptAtUs = undefined;
    }
    this.#arm();
  }

  #addPriority(change: number, isReverse: boolean): void {
    this.#totalPriority += isReverse ? -change : change;
    if (this.instance.priority === PRIORITY_OWNER) return;
    const priority = Math.min(Math.max(this.#totalPriority, 1), PRIORITY_OWNER - 1);
    if (priority === this.priority) return;
    this.#log(`Changing effective priority from ${this.priority} to ${priority}`);
    this.priority = priority;
    const before = this.#downUs;
    this.#downUs = this.#masterDownUs;
    if (this.state !== 'BACKUP' || this.deadlineUs === undefined) return;
    this.deadlineUs += this.#downUs - before;
  }

  #send(priority: number): void {
    this.#context.send(this.instance, makeAdvert(this.instance, priority));
  }

  #arm(): void {
    const { advertUs } = this.instance;
    if (this.state === 'MASTER') this.deadlineUs = this.#nowUs + advertUs;
    else this.deadlineUs = this.state === 'BACKUP' ? this.#nowUs + this.#downUs : undefined;
  }

  #log(text: string): void {
    this.#context.log(`(${this.instance.name}) ${text}`);
  }

  #detail(text: string): void {
    this.#context.logDetail(`(${this.instance.name}) ${text}`);
  }
}

/**
 * The priority change for a script's first result. A positive weight is added if the script
 * succeeds, and a negative weight if it fails.
 */
function firstChange(weight: number, isOk: boolean): number {
  return isOk === weight > 0 ? weight : 0;
}
