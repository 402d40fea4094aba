/* What's added once every rule has had its say, so that none can leave it out. */
import type { Scene } from '../../../../labs/host/protocol/protocol.ts';
import {
  formatApp,
  formatStillWorks,
  isApiUp,
  joinSentences,
} from '../../../../labs/observers/account/problem-wording/phrases.ts';
import { findProblem } from '../../../../labs/observers/account/problems/index.ts';
import type { Sentence } from './sentence.ts';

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
