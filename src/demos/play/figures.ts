/* Gives each of a page's figures a player, and passes on the reader's choices. */
import type { FigureRecording } from '../../../labs/host/protocol/figure.ts';
import TrafficDrawing from '../draw/TrafficDrawing.tsx';
import type { Choice } from '../prepare-demos.ts';
import { Player } from './player.ts';

/** A page where people play freely starts a cluster once its figure has been in view this long. */
const EAGER_AFTER_MS = 1_000;

/** Slow motion's share of the normal speed. */
const SLOW_RATE = 0.25;

/** What a page's figures share. */
export interface PageFigures {
  /** A figure's one promise keeps its clicks in order. */
  readonly players: Map<HTMLElement, Promise<Player>>;
  isPaused: boolean;
  isSlow: boolean;
}

/** @throws if the code that draws steps or a rule fails to download */
export async function openFigure(
  page: PageFigures,
  root: HTMLElement,
  figure: FigureRecording,
  choice?: Choice,
): Promise<void> {
  if (!page.players.has(root)) page.players.set(root, open(page, root, figure));
  const player = await page.players.get(root)!;
  root.removeAttribute('data-queued');
  if (choice) choose(page, player, choice);
  else player.update();
}

async function open(
  page: PageFigures,
  root: HTMLElement,
  figure: FigureRecording,
): Promise<Player> {
  const steps = root.hasAttribute('data-steps') ? import('../draw/StepDrawing.tsx') : undefined;
  const rule = figure.rule && import('../rule/rule-pane.ts');
  for (const download of [steps, rule]) download?.catch(() => page.players.delete(root));
  const RulePane = (await rule)?.RulePane;
  const player = new Player(root, figure, {
    Drawing: (await steps)?.default ?? TrafficDrawing,
    isPaused: () => page.isPaused,
    rate: () => (page.isSlow ? SLOW_RATE : 1),
  });
  if (RulePane) {
    player.rulePane = new RulePane(root, figure.rule!.name, player);
    await player.rulePane.resume();
  }
  prepareInTime(root, player);
  return player;
}

/** Starts the live cluster when the reader is about to need it. */
function prepareInTime(root: HTMLElement, player: Player): void {
  const controls = [...root.querySelectorAll<HTMLElement>('[data-control]')];
  const prepare = (control: HTMLElement): void => player.prepare(control.dataset['control']!);
  for (const control of controls) {
    for (const type of ['pointerenter', 'focus'])
      control.addEventListener(type, () => prepare(control));
  }

  const { connection } = navigator as { connection?: { saveData?: boolean } };
  const eager = root.dataset['eager'];
  if (eager === undefined || connection?.saveData) return;
  const prepareAll = (): void => void setTimeout(() => controls.forEach(prepare), EAGER_AFTER_MS);
  if (eager === 'in-view') prepareAll();
  root.addEventListener('click', prepareAll);
}

function choose(page: PageFigures, player: Player, choice: Choice): void {
  const { control, move, tool } = choice;
  // A reader who acts wants to see what happens.
  page.isPaused = tool === 'play' && !player.isStopped;
  player.rulePane?.handle(tool);
  if (control !== undefined) player.use(control);
  else if (tool === 'action') player.press();
  else if (tool === 'jump') player.jumpTo(Number(move));
  else if (tool === 'reset') player.reset();
  else if (tool === 'slow') page.isSlow = !page.isSlow;
  else if (tool === 'next' || tool === 'back') player.step(tool === 'next' ? 1 : -1);
  else if (tool === 'play' && !page.isPaused) player.resume();
  // One that fails to open is reported by its own caller.
  for (const other of page.players.values())
    other.then(
      (opened) => opened.update(),
      () => undefined,
    );
}
