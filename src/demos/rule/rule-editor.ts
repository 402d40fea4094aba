/* The Files pane's editor, with a key to run the rule, and its error at its line. */
import { Prec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { openEditor, type CodeEditor } from '../../lab/files/code-editor.ts';
import { setProblem, type LineProblem } from '../../lab/files/line-problem.ts';
import { scriptLanguage } from '../../lab/files/script-language.ts';
import { splitCodeSpans } from '../../ui/code-span.ts';

export interface EditorOptions {
  readonly file: string;
  readonly text: string;
  /** The id of the element that explains the keys. */
  readonly helpId: string;
  readonly onChange: (text: string) => void;
  readonly onRun: () => void;
}

export interface RuleEditor extends CodeEditor {
  /** Unlike `showProblem`, it never scrolls the page. */
  showError(error: LineProblem | undefined): void;
}

export function openRuleEditor(parent: HTMLElement, options: EditorOptions): RuleEditor {
  const { file, helpId, onChange, onRun, text } = options;
  const run = (): boolean => {
    onRun();
    return true;
  };
  const editor = openEditor(parent, file, text, onChange, [
    scriptLanguage,
    Prec.highest([
      keymap.of([{ key: 'Mod-Enter', run }]),
      EditorView.contentAttributes.of({ 'aria-describedby': helpId }),
      // In a figure, the page has to scroll on under the pointer.
      EditorView.theme({ '.cm-scroller': { overscrollBehavior: 'auto' } }),
    ]),
  ]);
  const view = EditorView.findFromDOM(parent)!;
  const showError = (error: LineProblem | undefined): void => {
    const problem = error && { ...error, message: splitCodeSpans(error.message).join('') };
    view.dispatch({ effects: setProblem.of(problem) });
  };
  return { ...editor, showError };
}
