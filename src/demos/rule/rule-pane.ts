/*
 * The code beside a figure's picture, in the HTML that FigureRule.astro wrote. It shows the text
 * that the cluster is running, and lets the reader change it. Only a figure with a rule loads it.
 */
import { h, render } from 'preact';
import type { FigureRule } from '../../../labs/host/protocol/figure.ts';
import type { RuleName } from '../../../labs/rules/index.ts';
import type { LineProblem } from '../../lab/files/line-problem.ts';
import { announce } from '../../ui/announce.ts';
import { load } from '../../ui/loading/report.ts';
import { setText } from '../../ui/translation/original-text.ts';
import RuleCode, { formatProblem } from '../draw/RuleCode.tsx';
import { findLinkedEdit, revealButton } from '../linked-edit.ts';
import type { RuleEditor } from './rule-editor.ts';
import { RuleEdits } from './rule-edits.ts';
import { readRuleLink, RULE_LENGTH_MAX } from './rule-link.ts';

/** What the pane needs of the figure's player. */
export interface RuleRunner {
  prepareEdit(): void;
  runEdit(source: string): void;
  dropEdit(): void;
}

type Shown = Omit<FigureRule, 'name'>;

export class RulePane {
  readonly #root: HTMLElement;
  readonly #name: RuleName;
  readonly #runner: RuleRunner;
  readonly #original: string;
  readonly #edits: RuleEdits;
  #shown: Shown = {};
  #drawnKey: string | undefined;
  /** Set from the moment that the editor is asked for, until it closes. */
  #text: string | undefined;
  #editor: RuleEditor | undefined;
  /** The editor closes once the cluster has accepted this text. */
  #awaited: string | undefined;
  #linkError: string | undefined;
  /** Where on the screen a link has put the figure, until the cluster answers its edit. */
  #linkedTop: number | undefined;

  constructor(root: HTMLElement, name: RuleName, runner: RuleRunner) {
    this.#root = root;
    this.#name = name;
    this.#runner = runner;
    this.#original = this.#find('[data-original]').dataset['original']!;
    this.#edits = new RuleEdits(name, this.#original);
  }

  /** Goes on from a link's edit, or else from the reader's own. */
  async resume(): Promise<void> {
    // Present goes through the recording.
    if (document.documentElement.hasAttribute('data-present')) return;
    addEventListener('hashchange', () => void this.#openLink());
    if (await this.#openLink()) return;
    const { draft, running } = this.#edits;
    if (running !== undefined) this.#runner.runEdit(running);
    if (draft !== undefined) void this.#openEditor(draft);
  }

  /** @param isPending whether the cluster has yet to answer the reader's edit */
  show(rule: Shown, isPending: boolean): void {
    const before = this.#shown.problem;
    const { problem, source } = rule;
    this.#shown = rule;
    if (problem && problem.message !== before?.message)
      this.#report({ message: formatProblem(problem), line: problem.line });
    if (!isPending && this.#awaited !== undefined) {
      const isAccepted = !problem && source === this.#awaited && source === this.#text;
      this.#awaited = undefined;
      if (isAccepted) this.#closeEditor('action');
    }
    this.#draw();
    if (!isPending) this.#maybeRevealAgain();
  }

  /** It hears of each of the figure's tools before the player does. */
  handle(tool: string | undefined): void {
    switch (tool) {
      case 'edit':
        this.#edit();
        break;
      case 'bring-back':
        this.#edits.bringBack();
        this.#edit();
        break;
      case 'run':
        this.#run();
        break;
      case 'close':
        this.#edits.setDraftAside();
        this.#closeEditor('edit');
        break;
      case 'restore':
        this.#restore();
        break;
      case 'action':
        // The button has to try the rule that's on the screen.
        if (this.#text !== this.#edits.running) this.#run();
        break;
      default:
        return;
    }
    this.#handleOwnChange();
  }

  #edit(): void {
    const { draft, running } = this.#edits;
    const opened = this.#openEditor(draft ?? running ?? this.#shown.source ?? this.#original);
    void opened.then(() => this.#editor?.focus());
    this.#runner.prepareEdit();
  }

  #run(): void {
    const text = this.#text;
    if (text === undefined) return;
    if (text === this.#original) return this.#restore();
    if (text.length > RULE_LENGTH_MAX) {
      // The first use of a locale is slow, so this isn't done as the page loads.
      const limit = RULE_LENGTH_MAX.toLocaleString('en-US');
      return this.#report({ message: `A rule in a figure can have at most ${limit} characters.` });
    }
    this.#edits.run(text);
    this.#editor?.showError(undefined);
    this.#runner.runEdit(text);
    this.#awaited = text;
  }

  #restore(): void {
    this.#edits.restore();
    this.#closeEditor('edit');
    this.#runner.dropEdit();
  }

  /** Returns whether the page's link has an edit that this figure now runs. */
  async #openLink(): Promise<boolean> {
    const linked = findLinkedEdit(location.hash);
    if (linked?.id !== this.#root.id) return false;
    const outcome = await readRuleLink(linked.packed);
    if ('error' in outcome) {
      this.#linkError = outcome.error;
      announce(outcome.error, 'reply');
      this.#draw();
      revealButton(this.#root);
      return false;
    }
    this.#linkError = undefined;
    this.#edits.shared = outcome.text;
    this.#closeEditor('edit');
    this.#runner.dropEdit();
    this.#runner.runEdit(outcome.text);
    revealButton(this.#root);
    this.#linkedTop = this.#root.getBoundingClientRect().top;
    return true;
  }

  /** The answer can add a call or a problem. A reader who has scrolled since is left alone. */
  #maybeRevealAgain(): void {
    const top = this.#linkedTop;
    if (top === undefined) return;
    this.#linkedTop = undefined;
    if (Math.abs(this.#root.getBoundingClientRect().top - top) < 1) revealButton(this.#root);
  }

  /** Once the link's edit is gone from the figure, a reload mustn't bring it back. */
  #handleOwnChange(): void {
    this.#linkError = undefined;
    const { id } = this.#root;
    if (this.#edits.shared === undefined && findLinkedEdit(location.hash)?.id === id)
      history.replaceState(history.state, '', `#${id}`);
    this.#draw();
  }

  async #openEditor(text: string): Promise<void> {
    this.#text = text;
    this.#editor?.setText(text);
    const loaded = await load('The editor', import('./rule-editor.ts'));
    if (!loaded) this.#text = undefined;
    if (!loaded || this.#text === undefined) return this.#draw();

    const parent = this.#find('[data-part=editor]');
    this.#editor ??= loaded.openRuleEditor(parent, {
      file: `${this.#name}.ts`,
      text: this.#text,
      helpId: this.#find('.q-rule-help').id,
      onChange: (typed) => {
        this.#text = typed;
        this.#edits.type(typed);
        this.#handleOwnChange();
      },
      onRun: () => this.#find('[data-tool=run]').click(),
    });
    const { problem, source } = this.#shown;
    const known = source === this.#text ? problem : undefined;
    this.#editor.showError(known && { message: formatProblem(known), line: known.line });
    this.#draw();
  }

  /** @param next the tool that gets the focus, if the pane has it */
  #closeEditor(next: 'action' | 'edit'): void {
    const hadFocus = this.#find('.q-rule').contains(document.activeElement);
    this.#editor?.close();
    this.#editor = this.#text = this.#awaited = undefined;
    this.#draw();
    if (hadFocus) this.#find(`[data-tool=${next}]`).focus({ preventScroll: true });
  }

  #report(error: LineProblem): void {
    const { line, message } = error;
    this.#editor?.showError(error);
    announce(line === undefined ? message : `Line ${line}. ${message}`, 'reply');
  }

  #draw(): void {
    const edits = this.#edits;
    const isEditing = this.#editor !== undefined;
    const edit = this.#text ?? edits.running ?? this.#original;
    const differs = (edits.running ?? this.#shown.source ?? edit) !== this.#original;
    const showIf = (selector: string, isShown: boolean): void => {
      this.#find(selector).hidden = !isShown;
    };
    showIf('.q-rule-code', !isEditing);
    showIf('.q-rule-editing', isEditing);
    showIf('[data-tool=edit]', !isEditing);
    showIf('[data-tool=restore]', differs);
    showIf('.q-rule-head [data-tool=bring-back]', edits.canBringBack && !differs && !isEditing);
    showIf('.q-rule-editing [data-tool=bring-back]', edits.canBringBack);

    const shared =
      edits.shared === undefined ? '' : 'This edit came with the link that you opened.';
    const note = this.#find('.q-rule-note');
    setText(note, this.#linkError ?? shared);
    note.classList.toggle('is-error', this.#linkError !== undefined);
    // For share-demo.ts.
    if (edit === this.#original) delete this.#root.dataset['edit'];
    else this.#root.dataset['edit'] = edit;
    this.#drawCode();
  }

  #drawCode(): void {
    const key = JSON.stringify(this.#shown);
    if (key === this.#drawnKey) return;
    const part = this.#find('.q-rule-code');
    if (this.#drawnKey === undefined) part.replaceChildren();
    this.#drawnKey = key;
    render(h(RuleCode, { ...this.#shown, original: this.#original }), part);
  }

  #find(selector: string): HTMLElement {
    return this.#root.querySelector(`.q-demo-live ${selector}`)!;
  }
}
