import { keyViewOf } from '../../../../labs/host/protocol/key-task.ts';
import type { RecordedMoment } from '../../../../labs/host/protocol/step-scene.ts';
import type { LessonText, StepText } from '../../../../labs/lessons/kit/definition/steps.ts';
import { AS_AUTHORS } from '../../../../labs/observers/account/voice.ts';
import { marksOfRecord, stripsOf } from '../../../lab/history/marks.ts';
import { listCalls } from '../../../lab/inside/apiserver/call-rows.ts';
import { conclude } from '../../../lab/inside/apiserver/conclude.ts';
import { describeCluster, eventsBetween } from '../../../lab/narration/model/index.ts';
import { isAside } from '../../../lab/narration/model/sentence.ts';
import CodeText from '../../../ui/CodeText.tsx';
import type { Mark } from '../../../ui/strips/strip.ts';
import KeyStrips, { MARGIN_US } from './KeyStrips.tsx';

// The lab loads this on demand, and the bundler warns about a module that's imported both ways.
const { findUntaughtTerms } = await import('../../../lab/essentials/terms.ts');

interface Props {
  lesson: LessonText;
  step: StepText;
  moment: RecordedMoment;
}

/** The sentence that the lab has under this view, and the strips of the step so far. */
export default function KeyCaption({ lesson, moment, step }: Props) {
  const { entries, inputs, scene } = moment;
  const sinceUs = entries[0]?.atUs ?? scene.atUs;
  const untaught = findUntaughtTerms({ words: lesson, step: step.id });
  const sentence = describeCluster({
    scene,
    sinceUs,
    untaught,
    voice: AS_AUTHORS,
    focus: step.isUnguided ? undefined : step.focus,
    events: eventsBetween(entries, sinceUs),
  })!;
  const inside = describeInside(step, moment, sentence.isIdle);
  const period = { fromUs: sinceUs - MARGIN_US, untilUs: scene.atUs + MARGIN_US };
  const padded = entries.map((entry, at) => (at === 0 ? { ...entry, atUs: period.fromUs } : entry));
  const strips = stripsOf(frameOutages(padded), lesson.profile === 'etcd');
  const marks = marksOfRecord(inputs, entries, (text) => !isAside(text, untaught)).filter(isClear);
  // The kubelet's view has a time axis of its own, at another scale.
  const hasStrips = moment.story?.view !== 'kubelet' && entries.some(({ health }) => health.api);
  return (
    <>
      <p>
        {inside === undefined && (
          <strong>
            <CodeText text={`${sentence.lead}. `} />
          </strong>
        )}
        <CodeText text={(inside ?? sentence.rest).replace(/(?<=\d) (?=(m?s|min)\b)/g, '\u00a0')} />
      </p>
      {hasStrips && <KeyStrips strips={strips} marks={marks} period={period} />}
    </>
  );
}

/** An API that's still being built has no outage yet. */
function frameOutages(entries: RecordedMoment['entries']): RecordedMoment['entries'] {
  const builtAt = entries[0]?.health.api
    ? 0
    : entries.findIndex(({ health }) => health.api?.level === 'up');
  return entries.map((entry, at) => (at < builtAt ? { ...entry, health: {} } : entry));
}

/** A program's name alone, or a cleanup, means nothing to a reader who didn't type it. */
function isClear({ kind, label, text }: Mark): boolean {
  if (kind !== 'command') return true;
  return (label.includes(' ') || label === 'curl') && !text.includes('--ignore-not-found');
}

/** An Inside view has a conclusion of its own. */
function describeInside(
  step: StepText,
  { scene, story }: RecordedMoment,
  isIdle = false,
): string | undefined {
  if (story?.diagram) return story.frames.at(-1)!.text;
  const { cluster } = scene;
  if (!cluster?.apiRequest || cluster.apiHistory) return undefined;
  const isInside = keyViewOf(step) === 'apiserver';
  const hasOnlyStages = isInside && listCalls(cluster).length === 0;
  return hasOnlyStages || (isIdle && (isInside || step.showsApiStages))
    ? conclude(cluster.apiRequest)
    : undefined;
}
