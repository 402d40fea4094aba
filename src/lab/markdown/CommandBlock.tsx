import '../../components/run.ts';
import { useSignal } from '@preact/signals';
import { h } from 'preact';
import type { TextNode } from '../../../labs/host/protocol/lab-file.ts';

/** A shell block, with a Run button for each command and a choice between its hosts. */
export default function CommandBlock({
  block,
}: {
  block: Extract<TextNode, { kind: 'commands' }>;
}) {
  const { caption, hosts, parts } = block;
  const host = useSignal(hosts[0]!);
  return (
    <figure class="q-md-block not-content">
      {caption && <figcaption>{caption}</figcaption>}
      {hosts.length === 1 && host.value !== 'workstation' && <p>On {host.value}</p>}
      {hosts.length > 1 && (
        <p role="group" aria-label="Host">
          On each in turn:
          {hosts.map((name) => (
            <button
              key={name}
              type="button"
              aria-pressed={name === host.value}
              onClick={() => (host.value = name)}
            >
              {name}
            </button>
          ))}
        </p>
      )}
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
    { class: 'run', 'data-command': command, 'data-machine': host },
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
