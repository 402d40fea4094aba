/* The server-rendered controls of LiveCluster.astro. This module loads before the lab does. */
import type { ViewName } from '../../../labs/lessons/kit/definition/steps.ts';
import type { ExperimentId } from './experiments.ts';
import type { Explanation } from './explanation.ts';

export type Choice = ExperimentId | ViewName | 'reset';

export function choiceOf(target: EventTarget | null): Choice | undefined {
  const button = (target as Element).closest<HTMLElement>('[data-choice]');
  if (button?.getAttribute('aria-disabled') === 'true') return undefined;
  return button?.dataset['choice'] as Choice | undefined;
}

export function buttonFor(root: HTMLElement, choice: Choice): HTMLElement {
  return root.querySelector<HTMLElement>(`[data-choice="${choice}"]`)!;
}

export function showExplanation(root: HTMLElement, { title, text, tone }: Explanation): void {
  const box = root.querySelector<HTMLElement>('.q-explanation')!;
  box.dataset['tone'] = tone;
  for (const [selector, content] of [
    ['strong', title],
    ['span', text],
  ] as const) {
    const element = box.querySelector(selector)!;
    // Screen readers announce every write to a live region, even of the same text.
    if (element.textContent !== content) element.textContent = content;
  }
}
