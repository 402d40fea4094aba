import type { AnsweredDetail } from './choice.ts';

/** Shows the first-try score once every question has been answered. */
class Quiz extends HTMLElement {
  private tried = 0;
  private right = 0;

  connectedCallback(): void {
    this.addEventListener('q-answered', (event) => {
      const { isFirst, isRight } = (event as CustomEvent<AnsweredDetail>).detail;
      if (!isFirst) return;
      this.tried += 1;
      if (isRight) this.right += 1;
      if (this.tried === Number(this.dataset['count'])) this.showScore();
    });
  }

  private showScore(): void {
    const score = this.querySelector('.score');
    if (score === null) return;
    score.textContent = `${this.right} of ${this.tried} right on the first try.`;
  }
}

customElements.define('q-quiz', Quiz);
