/* What's added once every rule has had its say, so that none can leave it out. */
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import { formatAlso } from '../../../../labs/observers/account/problem-wording/index.ts';
import {
  formatApp,
  formatStillWorks,
  isApiUp,
  joinSentences,
} from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { findProblem, findSeparate } from '../../../../labs/observers/account/problems/index.ts';
import { isProblem } from './about.ts';
import { isLeftover } from './faults.ts';
import { isUntaught, type Moment, type Sentence } from './sentence.ts';

/** An outage of the API says how the app is, and the other way round. */
export function withOtherHalf(scene: Scene, sentence: Sentence): Sentence {
  const { about, rest } = sentence;
  if (about.kind === 'api' || about.kind === 'quorum')
    return { ...sentence, rest: joinSentences(rest, formatApp(scene)) };
  const { app } = findProblem(scene, 'app') ?? {};
  if (!app || !isApiUp(scene)) return sentence;
  const isAboutApp =
    about.kind === 'app' ||
    about.kind === 'stale-rules' ||
    (about.kind === 'node' && about.victims?.includes(app.name));
  return isAboutApp
    ? { ...sentence, rest: joinSentences(rest, `${formatStillWorks(scene)}.`) }
    : sentence;
}

/** Names the worst fault that's separate from the sentence's own, if the reader may see it. */
export function withSecondFault(moment: Moment, sentence: Sentence): Sentence {
  const { isSpoiler, scene } = moment;
  const { about, rest } = sentence;
  if (!isProblem(about) || about.impact === 'minor') return sentence;

  for (const second of findSeparate(scene, about)) {
    const also = formatAlso(scene, second);
    if (isLeftover(moment, second) || isUntaught(moment, also) || isSpoiler?.(also)) continue;
    return { ...sentence, rest: joinSentences(rest, also), second };
  }
  return sentence;
}
