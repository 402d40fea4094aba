import type { Kernel } from '../../cluster/kernel/index.ts';
import type { StepText } from '../../lessons/kit/definition/steps.ts';
import { tellStory } from '../../observers/inside/index.ts';
import type { InsideQuery, Story } from '../../observers/inside/inside-shape.ts';
import { InsideKeeper } from '../key-moment/inside-keeper.ts';
import { keyInsideOf } from '../protocol/key-task.ts';
import type { Input, LabReply } from '../protocol/protocol.ts';
import type { Session } from '../session.ts';
import type { Reporter } from './reporter.ts';

const REPORT_MS = 250;

/** Sends the page the story of its open Inside view whenever that changes. */
export class InsideReport {
  keeper: InsideKeeper | undefined;
  readonly #kernel: Kernel;
  readonly #reporter: Reporter;
  readonly #now: () => number;
  readonly #reply: (reply: LabReply) => void;
  #query: InsideQuery | undefined;
  #sent = '';
  #readMs = -Infinity;

  /** @param now The host's real clock, in milliseconds. */
  constructor(
    kernel: Kernel,
    reporter: Reporter,
    now: () => number,
    reply: (reply: LabReply) => void,
  ) {
    this.#kernel = kernel;
    this.#reporter = reporter;
    this.#now = now;
    this.#reply = reply;
    reporter.extras.push((isPaused) => {
      this.keeper?.report();
      // Reports stop soon after a pause, so the last change mustn't be throttled away.
      const pauseMs = isPaused ? 0 : Math.max(REPORT_MS, reporter.state?.pauseMs ?? 0);
      if (now() - this.#readMs >= pauseMs) this.#send();
    });
  }

  /** Without a query, no view is open. */
  ask(query: InsideQuery | undefined): void {
    this.#query = query;
    this.#sent = '';
    if (!this.#kernel.isStalled) this.#send();
  }

  keep(session: Session, id: string): void {
    const step = session.lesson.words.steps.find((known) => known.id === id);
    if (step && keyInsideOf(step)) this.keeper = this.#createKeeper(session, step);
  }

  /** Returns a function to call before each replayed command or fault, and at the replay's end. */
  keepReplayed(session: Session, steps: readonly StepText[]): (input?: Input) => void {
    const keepers = steps.map((step) => this.#createKeeper(session, step));
    return (input) => {
      // With one view for all the steps, the lesson checks its tasks only once.
      const { view } = session;
      for (const keeper of keepers) keeper.noteAction(input, view);
    };
  }

  #createKeeper(session: Session, step: StepText): InsideKeeper {
    const tell = (query: InsideQuery): Story => this.#tell(query);
    const context = { session, reporter: this.#reporter, reply: this.#reply, tell };
    return new InsideKeeper(context, step);
  }

  #send(): void {
    if (!this.#query) return;
    this.#readMs = this.#now();
    const story = this.#tell(this.#query);
    const text = JSON.stringify(story);
    if (text !== this.#sent) this.#reply({ type: 'inside', story });
    this.#sent = text;
  }

  /** A reader can write anything to etcd, and a view that trips over it mustn't end the lab. */
  #tell(query: InsideQuery): Story {
    try {
      return tellStory(this.#kernel, this.#reporter.state?.read(), query);
    } catch (error) {
      const text = `This view failed, which is a bug in the lab: ${String(error)}`;
      return { view: query.view, subjects: [], frames: [{ text, at: 0, isBad: true }] };
    }
  }
}
