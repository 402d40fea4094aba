// CodeMirror for a Markdown lab. It's downloaded after the rest of the page.
import {
  defaultKeymap,
  history,
  historyField,
  historyKeymap,
  isolateHistory,
} from '@codemirror/commands';
import { markdownLanguage } from '@codemirror/lang-markdown';
import { yamlFrontmatter } from '@codemirror/lang-yaml';
import { HighlightStyle, Language, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { EditorState, type Extension, type Line } from '@codemirror/state';
import {
  EditorView,
  highlightActiveLineGutter,
  keymap,
  lineNumbers,
  placeholder,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { MarkdownParser } from '@lezer/markdown';
import { highlightStyle, theme } from '../lab/files/code-editor.ts';
import type { Problem } from './workbench.ts';

/** The text, cursor and undo history as JSON, and the scroll position. */
export interface EditorSnapshot {
  readonly state: unknown;
  readonly lastVisible: number;
}

export interface EditorHandlers {
  readonly onChange: (text: string) => void;
  readonly onRun: () => void;
  /** Whether the text is a template that hasn't been edited. */
  readonly isTemplate: () => boolean;
}

const fields = { history: historyField };

/** These can nest without limit, which would overflow the highlighter's stack. */
const remove = ['Emphasis', 'Strikethrough', 'Link', 'Image', 'LinkEnd', 'Blockquote'];
const parser = (markdownLanguage.parser as MarkdownParser).configure({ remove });
const language = new Language(markdownLanguage.data, parser, [], 'markdown');

const markdownStyle = HighlightStyle.define([
  { tag: tags.heading, fontWeight: '700' },
  { tag: [tags.monospace, tags.url], color: 'var(--q-accent)' },
]);

const lintTheme = EditorView.theme({
  '.cm-gutter-lint': { width: '1.1em' },
  '.cm-gutter-lint .cm-gutterElement': { padding: '0.2em 0 0' },
  '.cm-tooltip': { maxWidth: '28rem', background: 'var(--q-panel-raised)', color: 'var(--q-ink)' },
  '.cm-placeholder': { color: 'var(--q-ink-soft)' },
});

export class MarkdownEditor {
  readonly #view: EditorView;
  readonly #extensions: Extension;

  constructor(parent: HTMLElement, handlers: EditorHandlers) {
    this.#extensions = extensionsFor(handlers);
    this.#view = new EditorView({ parent });
  }

  /** Starts a new undo history, unless `snapshot` is of the same text. */
  show(text: string, snapshot?: EditorSnapshot): void {
    const config = { extensions: this.#extensions };
    const restored = snapshot && restore(snapshot, config);
    const isRestored = restored?.sliceDoc() === text;
    this.#view.setState(isRestored ? restored : EditorState.create({ doc: text, ...config }));
    this.#view.scrollDOM.scrollTop = 0;
    // Aligning a line with the editor's top or middle would scroll the page as well.
    const bottom = isRestored ? Math.min(snapshot!.lastVisible, text.length) : 0;
    if (bottom > 0) this.#view.dispatch({ effects: EditorView.scrollIntoView(bottom) });
  }

  /** Replaces the text in one edit, which is undone on its own. */
  replace(text: string): void {
    const changes = { from: 0, to: this.#view.state.doc.length, insert: text };
    this.#view.dispatch({ changes, annotations: isolateHistory.of('full') });
  }

  takeSnapshot(): EditorSnapshot {
    const { clientHeight, scrollTop } = this.#view.scrollDOM;
    const { from } = this.#view.lineBlockAtHeight(scrollTop + clientHeight);
    return { state: this.#view.state.toJSON(fields), lastVisible: scrollTop > 0 ? from : 0 };
  }

  mark(problems: readonly Problem[]): void {
    const diagnostics = problems.map(({ line, message, severity }) => {
      const { from, to } = this.#lineAt(line);
      return { from, to, severity, message: message.replaceAll('`', '') };
    });
    this.#view.dispatch(setDiagnostics(this.#view.state, diagnostics));
  }

  goToLine(line: number): void {
    const { from } = this.#lineAt(line);
    const effects = EditorView.scrollIntoView(from, { yMargin: 40 });
    this.#view.dispatch({ selection: { anchor: from }, effects });
    this.focus();
  }

  focus(): void {
    this.#view.focus();
  }

  #lineAt(line: number): Line {
    const { doc } = this.#view.state;
    return doc.line(Math.max(1, Math.min(line, doc.lines)));
  }
}

function restore(
  { state }: EditorSnapshot,
  config: { extensions: Extension },
): EditorState | undefined {
  try {
    return EditorState.fromJSON(state, config, fields);
  } catch {
    // The site was updated, and the editor with it.
    return undefined;
  }
}

function extensionsFor({ isTemplate, onChange, onRun }: EditorHandlers): Extension {
  const run = (): boolean => (onRun(), true);
  return [
    theme,
    lintTheme,
    lintGutter(),
    lineNumbers(),
    highlightActiveLineGutter(),
    history(),
    placeholder('Paste a runbook, or drop a Markdown file here.'),
    keymap.of([{ key: 'Mod-Enter', run }, ...defaultKeymap, ...historyKeymap]),
    // `markdown()` would add the parsers for HTML, CSS and JavaScript.
    yamlFrontmatter({ content: language }),
    syntaxHighlighting(highlightStyle),
    syntaxHighlighting(markdownStyle),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({
      'aria-label': 'The lab’s Markdown',
      'aria-describedby': 'q-create-keys',
      tabindex: '0',
    }),
    EditorView.updateListener.of(({ docChanged, state }) => {
      if (docChanged) onChange(state.sliceDoc());
    }),
    EditorView.domEventHandlers({
      // A whole document is meant to replace the template, not to land in the middle of it.
      paste({ clipboardData }, view) {
        const isDocument = /^\s*(?:---\s*|# .*\s*)\n/.test(clipboardData?.getData('text') ?? '');
        if (!isDocument || !isTemplate()) return;
        view.dispatch({ selection: { anchor: 0, head: view.state.doc.length } });
      },
    }),
  ];
}
