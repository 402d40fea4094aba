import type { ComponentChildren } from 'preact';
import type { LabSession } from '../session/lab-session.ts';
import { embedding } from '../../ui/embedding.ts';
import { closeSheet } from '../../ui/sheet.ts';
import { hasStagesInCard } from './card-stages.ts';
import CardDock from './CardDock.tsx';
import PartTabs from './PartTabs.tsx';
import { isTextBeside } from '../session/page/text-beside.ts';

interface Props {
  session: LabSession;
  /** Gives a phone a tab for an incident's ticket. */
  hasTicket?: boolean;
  /** The toolbar says which lab this is, so the title is only for screen readers. */
  isNamedInToolbar?: boolean;
  /** The More menu, unless it's in the toolbar. */
  more: ComponentChildren;
  /**
   * A card that also appears in the page's text. It's rendered here only while the text is hidden.
   */
  pageCard?: ComponentChildren;
  /** The card of a step or an incident. */
  children: ComponentChildren;
}

/**
 * The top of the workspace: a card or the lab's title. While the text column is visible, the card
 * is shown there instead, and the header collapses.
 */
export default function LabHeader(props: Props) {
  const { session, hasTicket, isNamedInToolbar, more, pageCard, children } = props;
  const hasCard = Boolean(pageCard || children);
  // An incident's card has its title.
  const isEmbedTitled = hasCard && !hasTicket && embedding() === 'lab';
  return (
    <header
      class={isNamedInToolbar || (hasCard && isTextBeside.value) ? 'q-head is-empty' : 'q-head'}
      data-has-title={isEmbedTitled || undefined}
      data-has-more={Boolean(more) || undefined}
      data-has-page-card={Boolean(pageCard) || undefined}
    >
      <button
        type="button"
        class="q-quiet q-back"
        aria-label="Back to the text"
        onClick={closeSheet}
      >
        Text
      </button>
      {isEmbedTitled ? (
        <EmbedTitle session={session} hasStep={Boolean(pageCard)} />
      ) : (
        <h2 class={hasCard || isNamedInToolbar ? 'q-hidden' : undefined}>{session.words.title}</h2>
      )}
      <PartTabs session={session} hasTicket={hasTicket} />
      {children && <CardDock>{children}</CardDock>}
      {pageCard && !isTextBeside.value && (
        <div class="q-page-card" data-has-stages={hasStagesInCard(session) || undefined}>
          {pageCard}
        </div>
      )}
      {more}
    </header>
  );
}

/** A lab-only embed has no text to say which lab it is. A stepper's card names only its task. */
function EmbedTitle({ session, hasStep }: { session: LabSession; hasStep: boolean }) {
  const { steps, title } = session.words;
  const at = hasStep ? steps.findIndex(({ id }) => id === session.shownStep.value) : -1;
  return (
    <div class="q-embed-title">
      <h2>{title}</h2>
      {at !== -1 && (
        <p>{`Step ${at + 1} of ${steps.length}: ${steps[at]!.title.replaceAll('`', '')}`}</p>
      )}
    </div>
  );
}
