// Shows a message below the line that it's about. It's always visible, since a phone can't hover.
// It's generated content of that line: CodeMirror 6.44 drops the line break after a block widget
// when it reads typed text back from the DOM.
import { StateEffect, StateField, type Text } from '@codemirror/state';
import { Decoration, EditorView, type DecorationSet } from '@codemirror/view';

export interface LineProblem {
  readonly message: string;
  /** Counted from 1. Without it, the message goes below the first line. */
  readonly line?: number | undefined;
}

export const setProblem = StateEffect.define<LineProblem | undefined>();

const field = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(shown, { changes, effects, newDoc }) {
    const effect = effects.findLast((candidate) => candidate.is(setProblem));
    if (effect === undefined) return shown.map(changes);
    const problem = effect.value as LineProblem | undefined;
    return problem ? decorate(newDoc, problem) : Decoration.none;
  },
  provide: (self) => EditorView.decorations.from(self),
});

export const lineProblems = [
  field,
  EditorView.theme({
    '.cm-problem-line': { background: 'var(--q-bad-soft)' },
    '.cm-problem-line::after': {
      content: 'attr(data-problem)',
      display: 'block',
      padding: '0.15em 0.5em',
      borderInlineStart: '3px solid var(--q-bad)',
      whiteSpace: 'normal',
    },
  }),
];

export function showLineProblem(view: EditorView, problem: LineProblem | undefined): void {
  const effects: StateEffect<unknown>[] = [setProblem.of(problem)];
  const line = problem && lineOf(view.state.doc, problem);
  if (line) effects.push(EditorView.scrollIntoView(line.from, { yMargin: 40 }));
  view.dispatch({ effects });
}

function decorate(text: Text, problem: LineProblem): DecorationSet {
  const attributes = { class: 'cm-problem-line', 'data-problem': problem.message };
  return Decoration.set(Decoration.line({ attributes }).range(lineOf(text, problem).from));
}

function lineOf(text: Text, { line = 1 }: LineProblem): { from: number } {
  return text.line(Math.max(1, Math.min(line, text.lines)));
}
