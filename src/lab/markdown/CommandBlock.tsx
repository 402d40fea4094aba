import '../../components/run.ts';
import { useSignal } from '@preact/signals';
import { h } from 'preact';
import { useRef } from 'preact/hooks';
import type { TextNode } from '../../../labs/host/protocol/lab-file.ts';
import { runInOrder } from './run-in-order.ts';

/** A longer command gets the block's whole width, with its buttons below. */
const SHORT_COMMAND = /^.{0,70}$/;

interface Props {
  block: Extract<TextNode, { kind: 'commands' }>;
}

/** A shell block, with a Run button for each command and a choice between its hosts. */
export default function CommandBlock({ block: { caption, hosts, mayFail, parts } }: Props) {
  const figure = useRef<HTMLElement>(null);
  const host = useSignal(hosts[0]!);
  const problem = useSignal('');
  const isSequence = hosts.length * parts.filter(({ isCommand }) => isCommand).length > 1;
  const runAll = async (): Promise<void> => {
    problem.value = '';
    for (const name of hosts) {
      host.value = name;
      // The buttons get their new host when the block is next rendered.
      await new Promise((resolve) => setTimeout(resolve));
      const failed = await runInOrder(figure.current!, mayFail);
      if (failed === undefined) continue;
      problem.value = `Stopped: “${failed.dataset['command']!.split('\n')[0]}” failed on ${name}.`;
      return;
    }
  };
  return (
    <figure class="q-md-block not-content" ref={figure}>
      {caption && <figcaption>{caption}</figcaption>}
      {(isSequence || host.value !== 'workstation') && (
        <p>
          {hosts.length === 1 ? `On ${host.value}` : 'On each in turn:'}
          {hosts.length > 1 &&
            hosts.map((name) => (
              <button
                key={name}
                type="button"
                aria-pressed={name === host.value}
                onClick={() => (host.value = name)}
              >
                {name}
              </button>
            ))}
          {isSequence && (
            <button type="button" class="q-md-run-all print:hidden" onClick={() => void runAll()}>
              Run all
            </button>
          )}
        </p>
      )}
      {problem.value !== '' && <p role="alert">{problem.value}</p>}
      {parts.map(({ isCommand, text }, at) =>
        isCommand ? (
          <RunCommand key={at} command={text} host={host.value} />
        ) : (
          <pre key={at} class="q-md-aside" tabIndex={0}>
            {text}
          </pre>
        ),
      )}
    </figure>
  );
}

/** The same element as in a chapter: see components/Run.astro. */
function RunCommand({ command, host }: { command: string; host: string }) {
  const [firstLine] = command.split('\n');
  // Lines break between words, never after a flag's hyphen.
  const words = command
    .split(/(\s+)/)
    .map((part, at) => (at % 2 === 0 ? h('span', { class: 'word' }, part) : part));
  return h(
    'q-run',
    {
      class: SHORT_COMMAND.test(command) ? 'run' : 'run is-long',
      'data-command': command,
      'data-machine': host,
    },
    <code>
      <span class="prompt" aria-hidden="true">
        $
      </span>
      {words}
    </code>,
    <span class="buttons print:hidden">
      <button type="button" data-do="copy" aria-label={`Copy ${firstLine}`}>
        Copy
      </button>
      <button type="button" data-do="run" aria-label={`Run ${firstLine}`}>
        Run
      </button>
    </span>,
    <span class="sr-only" role="status" />,
  );
}
