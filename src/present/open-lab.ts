/* Opens the lab of a presented chapter or playground. A quick answer doesn't load this. */
import type { Signal } from '@preact/signals';
import { frame, onSelect } from '../chapter/frame/frame.ts';
import { focusTerminal } from '../chapter/frame/shortcuts.ts';
import { labSwitch, replaceLab, usesContainer } from '../chapter/stepper/replace-lab.ts';
import { pageLab } from '../lab/loader.ts';
import { readChapter } from './chapter-deck.ts';
import type { Deck } from './deck.ts';
import type { Focus } from './key-actions.ts';
import { opened } from './opened-lab.ts';

export interface PresentedLab {
  readDeck(figurePlace: HTMLElement): Deck;
  /** Uncovers the diagram. Returns false if nothing covered it. */
  closePanels(): boolean;
  /** Which keys the shown terminal needs. */
  readTerminal(): Focus;
}

// oxlint-disable-next-line no-control-regex
const COLORS = /\x1b\[[\d;]*m/g;

interface Listener {
  /** The browser's history or a link has selected another step. */
  readonly onLeave: (step: number) => void;
  /** The deck's lab has closed. Read another deck once the next one has opened. */
  readonly onReplace: (opening: Promise<unknown>) => void;
}

export async function openLab(
  isTerminalOpen: Signal<boolean>,
  { onLeave, onReplace }: Listener,
): Promise<PresentedLab> {
  let session = await pageLab.open!();
  // A reload would end full screen, which only the presenter can start again.
  labSwitch.inPlace = (page) => {
    if (usesContainer()) return false;
    replaceLab(page);
    // If the presenter comes back to this cluster, its tasks have to be open again.
    session.recordStore?.startOver();
    onReplace(pageLab.open!().then((next) => (session = next)));
    return true;
  };
  isTerminalOpen.subscribe((isOpen) => isOpen && focusTerminal());
  // The inspector's buttons may run a command.
  document.addEventListener(
    'click',
    ({ target }) => {
      if (!(target as Element).closest('.q-inspector, .q-why-panel')) return;
      session.onType.add(showTerminal);
      setTimeout(() => session.onType.delete(showTerminal));
    },
    true,
  );
  const showTerminal = (): void => void (isTerminalOpen.value = true);
  let isTurning = false;
  onSelect.add(() => isTurning || onLeave(frame.at));
  return {
    readDeck(figurePlace) {
      const deck = readChapter(opened.lab!, figurePlace);
      const turnTo = (step: number): boolean => {
        isTurning = true;
        const isHere = deck.turnTo(step);
        isTurning = false;
        return isHere;
      };
      return { ...deck, turnTo };
    },
    closePanels() {
      const wasOpen = document.querySelector('.q-inspector, .q-why-panel') !== null;
      session.diagram.selected.value = undefined;
      session.why.close();
      return wasOpen;
    },
    readTerminal() {
      const name = session.shownTerminal.value;
      const screen = session.feed(name).terminal.value?.buffer.active;
      if (screen?.type === 'alternate') return 'program';
      const prompt = session.shells.promptOf(name)?.text.replace(COLORS, '').trim() ?? '';
      const line = screen?.getLine(screen.baseY + screen.cursorY)?.translateToString(true);
      return line?.trimEnd().endsWith(prompt) ? 'prompt' : 'field';
    },
  };
}
