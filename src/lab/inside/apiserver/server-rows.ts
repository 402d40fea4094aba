import type {
  ApiHistory,
  ApiServerState,
  ComponentState,
  PriorityLevelView,
  ServerHistory,
} from '../../../../labs/host/protocol/protocol.ts';
import { plural } from '../../../ui/plural.ts';

const LEVELS_SHOWN = 3;
/** A resource counts as used up from this share. */
const FULL_SHARE = 0.9;

type Load = ApiServerState['load'];

/** A server survives `busy`, such as saturated CPUs or a queue. `critical` ends in a crash. */
export type Pressure = 'normal' | 'busy' | 'critical';

export interface ServerStatus {
  readonly state: 'passed' | 'waiting' | 'ignored' | 'failed';
  readonly text: string;
}

export function statusOf(
  component?: ComponentState,
  history?: ServerHistory,
  load?: Load,
): ServerStatus {
  const outage = history?.outages.at(-1);
  if (outage?.isOutOfMemory && outage.endUs === undefined && component?.status !== 'off')
    return { state: 'failed', text: 'OOMKilled' };
  const { problem, status = 'stopped' } = component ?? {};
  if (status === 'running' && memoryPressure(load) === 'critical')
    return { state: 'ignored', text: 'memory full' };
  if (status === 'running')
    return problem ? { state: 'ignored', text: problem } : { state: 'passed', text: 'ready' };
  if (status === 'starting') return { state: 'waiting', text: status };
  return {
    state: 'failed',
    text: { off: 'powered off', absent: 'removed' }[status as string] ?? status,
  };
}

export function cpuPressure(load: Load): Pressure {
  return load && load.cpu >= FULL_SHARE ? 'busy' : 'normal';
}

export function memoryPressure(load: Load): Pressure {
  return load && load.memoryBytes >= FULL_SHARE * load.memoryLimitBytes ? 'critical' : 'normal';
}

/** A full level is flow control at work. It's critical only if its requests fill the memory. */
export function levelPressure(level: PriorityLevelView, server: ApiServerState): Pressure {
  const { queued, seatLimit = Infinity, seatsInUse } = level;
  const allSeats = (server.priorityLevels ?? []).reduce((sum, one) => sum + one.seatsInUse, 0);
  if (memoryPressure(server.load) === 'critical' && seatsInUse > allSeats / 2) return 'critical';
  return queued > 0 || seatsInUse / seatLimit >= FULL_SHARE ? 'busy' : 'normal';
}

/** Whether the server has sent a 429 in the last two sample periods. */
export function isRejecting({ endUs, sampleUs }: ApiHistory, { samples }: ServerHistory): boolean {
  return samples.some((sample) => sample.rejected > 0 && endUs - sample.endUs <= 2 * sampleUs);
}

/**
 * Picks the priority levels that get a row: those that queue or have rejected requests, then those
 * with seats in use. They keep their order, so that a row doesn't jump as its numbers change.
 */
export function pickLevels(levels: readonly PriorityLevelView[]): {
  readonly shown: readonly PriorityLevelView[];
  readonly rest: string;
} {
  const ranked = levels
    .filter(isActive)
    .toSorted(
      (a, b) =>
        Math.sign(b.queued) - Math.sign(a.queued) ||
        b.rejected - a.rejected ||
        b.seatsInUse - a.seatsInUse,
    );
  const shown = levels.filter((level) => ranked.slice(0, LEVELS_SHOWN).includes(level));
  const [active, idle] = [ranked.length - shown.length, levels.length - ranked.length];
  const counts = [active > 0 && `${active} more active`, idle > 0 && plural(idle, 'idle level')];
  return { shown, rest: counts.filter(Boolean).join(', ') };
}

function isActive({ queued, rejected, seatsInUse }: PriorityLevelView): boolean {
  return queued + rejected + seatsInUse > 0;
}

/** At most four characters: `950`, `1.2k`, `48k`. */
export function formatCount(count: number): string {
  if (count < 1_000) return String(Math.round(count));
  if (count < 9_950) return `${Number((count / 1_000).toFixed(1))}k`;
  return count < 999_500 ? `${Math.round(count / 1_000)}k` : `${Math.round(count / 1e6)}M`;
}
