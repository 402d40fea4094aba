/* Draws the check in ContainerCheck.astro. It's plain DOM, to keep the page's scripts small. */
import { copyText } from '../../../ui/copy-text.ts';
import { settings } from '../settings.ts';
import { formatReport, formatSeconds } from './report.ts';
import { runCheck, type CheckedStep, type StageResult } from './run-check.ts';

const stateLabels: Readonly<Record<StageResult['state'], string>> = {
  waiting: 'Waiting',
  running: 'Running…',
  passed: 'Passed',
  failed: 'Failed',
  skipped: 'Skipped',
};

export class ContainerCheck extends HTMLElement {
  #isRunning = false;
  #report = '';

  connectedCallback(): void {
    const isOff = settings.webContainer === 'off';
    this.#part('offer').hidden = isOff;
    this.#part('off').hidden = !isOff;
    this.#part('start').addEventListener('click', () => void this.#run());
    this.#part('copy').addEventListener('click', () => void this.#copy());
  }

  async #run(): Promise<void> {
    if (this.#isRunning) return;
    this.#setRunning(true);
    this.#part('verdict').textContent = 'Running. This takes up to a minute.';
    this.#part('copied').textContent = '';

    const step = JSON.parse(this.dataset['checked']!) as CheckedStep;
    const results = await runCheck(step, (stages) => {
      this.#part('stages').replaceChildren(...stages.map(drawStage));
    });

    this.#report = formatReport(results, {
      version: this.dataset['version']!,
      browser: navigator.userAgent,
      lab: step.lab,
      hostname: location.hostname,
      key: settings.webContainerKey,
    });
    this.#part('report').textContent = this.#report;
    this.#part('verdict').textContent = formatVerdict(results);
    this.#setRunning(false);
  }

  #setRunning(isRunning: boolean): void {
    this.#isRunning = isRunning;
    // A disabled button would lose the keyboard's focus.
    this.#part('start').setAttribute('aria-disabled', String(isRunning));
    this.#part('result').hidden = isRunning;
  }

  async #copy(): Promise<void> {
    const isCopied = await copyText(this.#report);
    this.#part('copied').textContent = isCopied
      ? 'Copied.'
      : 'Your browser blocked clipboard access. Copy the report from below.';
    if (!isCopied) this.querySelector('details')!.open = true;
  }

  #part(name: string): HTMLElement {
    return this.querySelector(`[data-part="${name}"]`)!;
  }
}

function formatVerdict(results: readonly StageResult[]): string {
  const failure = results.find(({ state }) => state === 'failed')?.failure;
  if (failure) return `Failed. ${failure.what}`;
  const totalMs = results.reduce((sum, { tookMs = 0 }) => sum + tookMs, 0);
  return `Passed in ${formatSeconds(totalMs)}. A lab runs in a WebContainer on this site, in this browser.`;
}

function drawStage({ command, failure, name, state, tookMs }: StageResult): HTMLElement {
  const title = create('span', `${name} `);
  if (command !== undefined) title.append(create('code', command));
  const time = tookMs === undefined ? '' : formatSeconds(tookMs);

  const row = document.createElement('li');
  row.dataset['state'] = state;
  row.append(create('strong', stateLabels[state]), ' ', title, ' ', create('span', time));
  if (failure) row.append(create('p', failure.advice));
  return row;
}

function create(tag: string, text: string): HTMLElement {
  return Object.assign(document.createElement(tag), { textContent: text });
}
