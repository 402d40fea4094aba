/* A prediction's answer is a few lines below it, so it's blurred while the reader is deciding. */

const UNANSWERED = ':scope > .predict:not([data-answered]):has(~ .q-experiment) legend';
const ANSWER = '.q-experiment ~ *, .q-experiment ~ * *';

/** Veils what follows each experiment until the reader answers, asks for it or moves on. */
export function veilAnswers(sections: Iterable<HTMLElement>): void {
  const veiled = new Set(sections);
  function lift(section: HTMLElement): void {
    delete section.dataset['veiled'];
    veiled.delete(section);
  }
  function update(): void {
    if (veiled.size === 0) return;
    // The sticky header covers the top of the screen.
    const top = parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;
    const target = document.querySelector(':target');
    // Every section is measured before any is changed, or each would need a layout of its own.
    const done = [...veiled].filter((section) => {
      return !isAsking(section, top) || isInAnswer(section, target);
    });
    done.forEach(lift);
    for (const section of veiled) section.toggleAttribute('data-veiled', true);
  }
  for (const section of veiled) {
    for (const type of ['click', 'focusin'])
      section.addEventListener(type, ({ target }) => isInAnswer(section, target) && lift(section));
  }
  for (const type of ['scroll', 'hashchange', 'q-answered'])
    addEventListener(type, update, { passive: true });
  update();
}

function isInAnswer(section: HTMLElement, target: EventTarget | null): boolean {
  return target instanceof Element && section.contains(target) && target.matches(ANSWER);
}

/** Whether the section has an open question that the reader hasn't scrolled past. */
function isAsking(section: HTMLElement, top: number): boolean {
  const question = [...section.querySelectorAll(UNANSWERED)].at(-1);
  if (question === undefined) return false;
  // Measuring a distant question would lay it out: see styles/offscreen.css.
  const box = section.getBoundingClientRect();
  return box.top > top || (box.bottom > top && question.getBoundingClientRect().bottom > top);
}
