/*
 * Live migration of a lab between hosts. The new host boots the same lesson with the same seed and
 * replays every input, while the old lab keeps running at no more than real time. The old lab is
 * then paused briefly while the new one replays the remaining inputs. Once their trace hashes
 * match, the new lab takes over.
 */
import type { LabHost, LabRequest, Recording } from '../../../labs/host/protocol/protocol.ts';
import type { Relay } from '../session/relay.ts';
import { StandbyLab } from './standby-lab.ts';

const NOT_SOLVING: Recording['solving'] = { lines: [], tries: [], isStarted: false };

/**
 * Moves the relay's lab to another host. Rejects if that host fails or the lab is closed, in which
 * case the lab stays on its old host.
 */
export async function moveLab(relay: Relay, host: LabHost): Promise<Recording> {
  const { run } = relay;
  relay.slowDown();
  const standby = new StandbyLab(host);
  try {
    const first = await relay.record(0);
    await standby.open(relay, first.seed);
    // The old lab carries on with a solution or a skip, so the new one mustn't until it takes over.
    await standby.replay({ ...first, solving: NOT_SOLVING, skipUs: 0 });
    const known = first.record.length;
    if (relay.run !== run) throw new Error('The lab was reset during the move.');
    relay.hold();
    const rest = await relay.record(known);
    if (rest.isIncomplete) throw new Error('This lab’s history is too long to replay.');
    await standby.replay(rest);
    relay.exchange(standby.connection, host);
    standby.handOver((reply) => relay.handleReply(reply));
    return { ...rest, since: 0, record: [...first.record, ...rest.record] };
  } catch (error) {
    standby.connection.close();
    throw error;
  } finally {
    relay.release();
  }
}

/**
 * Restores a lab on another host after its own has died. It replays the recording, then resends the
 * `recent` requests. Passed steps stay passed. Rejects if the new host fails too.
 */
export async function reviveLab(
  relay: Relay,
  host: LabHost,
  recording: Recording,
  recent: readonly LabRequest[],
): Promise<void> {
  // The old host may only now be torn down, and would report that as a crash.
  relay.disconnect();
  relay.hold();
  // Forward scenes, so that the reader sees the replay and the watchdog doesn't time out.
  const standby = new StandbyLab(host, (reply) => relay.handleReply(reply));
  try {
    await standby.open(relay, recording.seed);
    const passed = [...new Set([...recording.passed, ...relay.passed])];
    await standby.replay({ ...recording, passed });
  } catch (error) {
    standby.connection.close();
    throw error;
  }
  relay.exchange(standby.connection, host);
  for (const screen of standby.screens) relay.handleReply(screen);
  standby.handOver((reply) => relay.handleReply(reply));
  for (const request of recording.isIncomplete ? [] : recent) standby.connection.send(request);
  await waitForSolution(relay);
  relay.release();
}

/** The interval and maximum number of polls while a solution finishes. */
const POLL_MS = 50;
const POLLS_MAX = 100;

/**
 * Waits for a running solution to finish. Otherwise the reader's queued input would be mixed into
 * the solution's commands.
 */
async function waitForSolution(relay: Relay): Promise<void> {
  relay.resumeClock();
  for (let polls = 0; polls < POLLS_MAX; polls++) {
    const { solving } = await relay.record(Number.MAX_SAFE_INTEGER);
    if (solving.lines.length === 0 && !solving.isSetup) return;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}
