/* What there is to complete. Pages work this out when they are built and pass it on as JSON. */

export interface LabOutline {
  readonly id: string;
  /** Step ids. A lab is complete without its unguided steps, which are shown as *Your turn*. */
  readonly guided: readonly string[];
  readonly unguided: readonly string[];
  /** The edition that added each step, by id. Steps of the first edition aren't listed. */
  readonly editions?: Readonly<Record<string, number>>;
  /** Its steps count as the first lab's: an Essentials chapter can change cluster between steps. */
  readonly joinsFirst?: boolean;
}

/** A quiz question, in the terms that its answers are stored in. */
export interface QuizQuestion {
  readonly name: string;
  readonly options: readonly string[];
  /** The index of the correct option. */
  readonly right: number;
}

export interface ChapterOutline {
  /** The URL path without the site's base path: `/quorum/`. */
  readonly page: string;
  /** The lab that the page opens with comes first. */
  readonly labs: readonly LabOutline[];
  readonly questions: readonly QuizQuestion[];
}
