import { useSignal, type Signal } from '@preact/signals';
import { Fragment } from 'preact';
import { useRef } from 'preact/hooks';
import type { CommandPart, CommandsNode } from '../../../labs/host/protocol/lab-file.ts';
import { DROP_REASONS, type Outcome } from '../../lab/session/queue/action.ts';
import { leaveNotice } from '../../lab/session/queue/drop-notice.ts';
import type { Run } from '../run/run.ts';
import { runPlan, type RunStop } from './run-plan.ts';
import RunCommand from './RunCommand.tsx';

const INTERRUPTED = '“Run all” stopped partway, because the page reloaded or closed.';

/** A shell block, with a Run button for each command and a choice between its hosts. */
export default function CommandBlock({ block }: { block: CommandsNode }) {
  const { caption, hosts, parts } = block;
  const figure = useRef<HTMLElement>(null);
  const chosen = useSignal('');
  const stop = useSignal<RunStop | undefined>(undefined);
  const isRunning = useSignal(false);
  const commands = parts.filter(({ isCommand }) => isCommand);
  const isSequence = hosts.length * commands.length > 1;
  const runFrom = async (position: number): Promise<void> => {
    if (isRunning.value) return;
    isRunning.value = true;
    const reportLeft = (): void => leaveNotice(INTERRUPTED);
    addEventListener('pagehide', reportLeft);
    stop.value = undefined;
    let shown: string | undefined;
    stop.value = await runPlan(block, position, async ({ at, host }) => {
      if (host !== shown || host !== chosen.value) {
        chosen.value = shown = host;
        // The buttons get their new host when the block is next rendered.
        await new Promise((resolve) => setTimeout(resolve));
      }
      const runs = figure.current!.querySelectorAll<Run>('q-run');
      return runAndWait(runs[commands.indexOf(parts[at]!)]!);
    });
    removeEventListener('pagehide', reportLeft);
    isRunning.value = false;
  };
  const headings = findHostHeadings(block);
  const runAll = hosts.length > 1 ? 'Run all, on each host' : 'Run all';
  const resumeAt = stop.value?.resumeAt;
  return (
    <figure class="q-md-block not-content" ref={figure}>
      {caption && <figcaption>{caption}</figcaption>}
      {(isSequence || hosts[0] !== 'workstation') && (
        <p>
          <Hosts hosts={hosts} chosen={chosen} />
          {isSequence && (
            <button
              type="button"
              class="q-md-run-all print:hidden"
              aria-disabled={isRunning.value}
              onClick={() => void runFrom(resumeAt ?? 0)}
            >
              {resumeAt === undefined ? runAll : 'Run the rest'}
            </button>
          )}
        </p>
      )}
      {stop.value && <p role="alert">{stop.value.message}</p>}
      {parts.map((part, at) => (
        <Fragment key={at}>
          {headings.has(at) && (
            <p class="q-md-host">
              <Hosts hosts={headings.get(at)!} chosen={chosen} />
            </p>
          )}
          <Part part={part} host={pickHost(part.hosts ?? hosts, chosen.value)} />
        </Fragment>
      ))}
    </figure>
  );
}

/** Resolves with whether the command succeeded, or with why it was dropped. */
async function runAndWait(source: Run): Promise<boolean | string> {
  const outcome = await new Promise<Outcome>((resolve) => source.run(resolve));
  return outcome.status === 'done' ? outcome.next?.status === 0 : DROP_REASONS[outcome.reason];
}

/** Where to name the hosts again, by the part's index. A manual step isn't on the one above. */
function findHostHeadings({ hosts, parts }: CommandsNode): Map<number, readonly string[]> {
  const headings = new Map<number, readonly string[]>();
  let shown = hosts.join();
  for (const [at, { hosts: own = hosts, isCommand, manual }] of parts.entries()) {
    if (manual !== undefined) shown = '';
    if (!isCommand || own.join() === shown) continue;
    shown = own.join();
    const hasComment = parts[at - 1]?.manual === undefined && parts[at - 1]?.text.startsWith('#');
    headings.set(hasComment ? at - 1 : at, own);
  }
  return headings;
}

function pickHost(hosts: readonly string[], chosen: string): string {
  return hosts.includes(chosen) ? chosen : hosts[0]!;
}

function Hosts({ chosen, hosts }: { chosen: Signal<string>; hosts: readonly string[] }) {
  if (hosts.length === 1) return <>{`On ${hosts[0]}`}</>;
  return (
    <>
      On each in turn:
      {hosts.map((name) => (
        <button
          key={name}
          type="button"
          aria-pressed={name === pickHost(hosts, chosen.value)}
          onClick={() => (chosen.value = name)}
        >
          {name}
        </button>
      ))}
    </>
  );
}

function Part({ host, part }: { host: string; part: CommandPart }) {
  const { isCommand, isWait, manual, text } = part;
  if (manual !== undefined) {
    return (
      <div class="q-md-manual">
        <p class="q-md-remark">
          <strong>Manual step.</strong>{' '}
          {manual
            .split(/`([^`]+)`/)
            .map((piece, at) => (at % 2 ? <code key={at}>{piece}</code> : piece))}
        </p>
        <pre>{text}</pre>
      </div>
    );
  }
  if (!isCommand)
    return (
      <pre class="q-md-aside" tabIndex={0}>
        {text}
      </pre>
    );
  return (
    <>
      {isWait && <div class="q-md-remark">The lab waits here so that changes can take effect:</div>}
      <RunCommand part={part} host={host} />
    </>
  );
}
