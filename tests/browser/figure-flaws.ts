// Checks the chapters' rendered figures: every label must be large enough to read, stay inside the
// drawing, and not overlap another label.
import type { Page } from '@playwright/test';

/** The smallest font size allowed on a phone, in CSS pixels. */
const FONT_SIZE_MIN_PX = 8.5;

/** Checks all figures on the page at its current width. */
export function findFigureFlaws(page: Page): Promise<string[]> {
  const drawings = page.locator('figure.figure').getByRole('img');
  return drawings.evaluateAll(findFlaws, FONT_SIZE_MIN_PX);
}

/** Runs in the page. */
function findFlaws(drawings: Element[], lettersMinPx: number): string[] {
  return drawings.flatMap((svg) => {
    const frame = svg.getBoundingClientRect();
    const scale = frame.width / (svg as SVGSVGElement).viewBox.baseVal.width;
    const boxOf = (element: Element): DOMRect => element.getBoundingClientRect();
    const covers = (one: DOMRect, other: DOMRect): boolean =>
      one.left < other.right - 1 &&
      other.left < one.right - 1 &&
      one.top < other.bottom - 1 &&
      other.top < one.bottom - 1;
    // A line box is taller than its glyphs, so use only the middle of it.
    const lettersOf = (text: Element): DOMRect => {
      const { x, y, width, height } = boxOf(text);
      return new DOMRect(x, y + height * 0.2, width, height * 0.6);
    };

    const texts = [...svg.querySelectorAll('text')].filter((text) => text.textContent !== '');
    return texts.flatMap((text, index) => {
      const own = lettersOf(text);
      const size = Number.parseFloat(getComputedStyle(text).fontSize) * scale;
      const isOut = own.left < frame.left || own.right > frame.right || own.bottom > frame.bottom;
      const over = texts.slice(index + 1).filter((other) => covers(own, lettersOf(other)));
      return [
        ...(size < lettersMinPx ? [`${text.textContent}: ${size} px`] : []),
        ...(isOut ? [`${text.textContent}: outside`] : []),
        ...over.map((one) => `${text.textContent}: under ${one.textContent}`),
      ];
    });
  });
}
