/* The time that an item of a path gives itself, such as `(20 min)`. */

const COUNT = String.raw`\d{1,3}(?:[.,]\d{1,2})?`;
const HOURS = 'h(?:ours?|rs?)?';
const MINUTES = 'm(?:in(?:ute)?s?)?';
const ABOUT = String.raw`(?:about|around|approx(?:imately)?|ca|roughly|up to|[~≈<])\.? ?`;
/** Of `10-15 min`, the longer time counts. */
const SHORTER = `${COUNT} ?(?:${HOURS}|${MINUTES})? ?(?:[-–—]|to) ?`;

/** Each captures the hours and the minutes. */
const FORMS = [
  String.raw`()(${COUNT})[ -]?${MINUTES}`,
  String.raw`(${COUNT})[ -]?${HOURS}(?:\.?,? ?(?:and )?(\d{1,2}) ?(?:${MINUTES})?)?`,
  String.raw`(\d{1,2}):([0-5]\d) ?${HOURS}`,
].map((form) => new RegExp(String.raw`^(?:${ABOUT})?(?:${SHORTER})?${form}\.?$`, 'i'));

const UNIT = String.raw`(?:${HOURS}|${MINUTES}|minuten|mn|std|stunden?|sec(?:ond)?s?|days?|weeks?)`;
const NUMBER_WORD = 'an?|one|two|three|five|ten|fifteen|twenty|thirty';
const AMOUNT = String.raw`\b\d[\d.,:]{0,5}\+?|[¼½¾]|\b(?:${NUMBER_WORD}) `;
const DURATION = String.raw`(?:${AMOUNT})[ -]?${UNIT}(?!\p{L})`;
/** Inside a sentence, a duration is more likely about the subject, as in "waits 5 minutes". */
const LOOKS_LIKE_TIME = new RegExp(
  [
    String.raw`[(\[][^()[\]]{0,30}${DURATION}`,
    String.raw`\((?:\d{1,3}['′]?|\d{1,2}:\d\d)\)`,
    String.raw`(?:[-–—,:|·] ?|takes )(?:${ABOUT})?${DURATION}\d{0,2}\.?$`,
    String.raw`^(?:${ABOUT})?${DURATION}`,
  ].join('|'),
  'iu',
);

export function findStatedMinutes(text: string): number | undefined {
  const parse = (count: string): number => Number(count.replace(',', '.'));
  for (const [, inside] of withPlainSpaces(text).matchAll(/\(([^()]*)\)/g)) {
    const [, hours = '', minutes = ''] =
      FORMS.map((form) => form.exec(inside!.trim())).find(Boolean) ?? [];
    const total = Math.round(parse(hours) * 60 + parse(minutes));
    if (total > 0) return total;
  }
  return undefined;
}

/** True if the text seems to give a time, in a form that `findStatedMinutes` doesn't read. */
export function looksLikeTime(text: string): boolean {
  return LOOKS_LIKE_TIME.test(withPlainSpaces(text));
}

function withPlainSpaces(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}
