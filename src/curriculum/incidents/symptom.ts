/** About three lines of a card. */
const SYMPTOM_CHARACTERS_MAX = 150;

/** The first sentences of a ticket, with `code` in backticks. There's always at least one. */
export function describeSymptom(ticket: string): string {
  const [paragraph = ''] = ticket.trim().split(/\n\s*\n/);
  // A sentence doesn't end inside code.
  const [first = '', ...others] = paragraph.match(/(?:`[^`]*`|.)+?(?:[.?!]”?(?=\s)|$)/gs) ?? [];
  let symptom = first;
  for (const sentence of others) {
    if (symptom.length + sentence.length > SYMPTOM_CHARACTERS_MAX) break;
    symptom += sentence;
  }
  return symptom;
}
