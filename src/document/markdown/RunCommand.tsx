import '../run/run.ts';
import { h, type ComponentChild } from 'preact';
import type { CommandPart } from '../../../labs/host/protocol/lab-file.ts';

/** A longer command gets the block's whole width, with its buttons below. */
const SHORT_COMMAND = /^.{0,70}$/;

/** The same element as in a chapter: see document/run/Run.astro. */
export default function RunCommand({ host, part }: { host: string; part: CommandPart }) {
  const command = part.text;
  const [firstLine] = command.split('\n');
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
      {showWords(part)}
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

/** Lines break between words, never after a flag's hyphen. Filled-in values are marked. */
function showWords({ fills = [], text }: CommandPart): ComponentChild[] {
  return [...text.matchAll(/\s+|\S+/g)].map(({ 0: word, index }) => {
    const wordEnd = index + word.length;
    const pieces: ComponentChild[] = [];
    let next = index;
    for (const { end, placeholder, start } of fills) {
      const [from, to] = [Math.max(start, index), Math.min(end, wordEnd)];
      if (from >= to) continue;
      const title = `Filled in for ${placeholder}`;
      pieces.push(text.slice(next, from), h('mark', { title }, text.slice(from, to)));
      next = to;
    }
    pieces.push(text.slice(next, wordEnd));
    return word.trim() === '' ? pieces : h('span', { class: 'word' }, pieces);
  });
}
