import { h } from 'preact';
import { render } from 'preact-render-to-string';
import type { RecordedMoment } from '../../../../labs/host/protocol/step-scene.ts';
import type { LessonText, StepText } from '../../../../labs/lessons/kit/definition/steps.ts';
import KeyCaption from './KeyCaption.tsx';
import KeyPicture from './KeyPicture.tsx';

const rendered = new Map<string, string>();

/** A build needs each figure twice, for its article and for /print/. */
export function renderKeyFigure(
  lesson: LessonText,
  step: StepText,
  moment: RecordedMoment,
  canReuse = false,
): string {
  const key = `${lesson.id} ${step.id}`;
  if (!canReuse || !rendered.has(key)) {
    const html =
      render(h(KeyPicture, { step, moment })) +
      render(h('figcaption', null, h(KeyCaption, { lesson, step, moment })));
    // The lab has one of each panel. An article has several, whose ids and landmarks would clash.
    rendered.set(
      key,
      html
        .replaceAll('q-hatch-', `q-hatch-${step.id}-`)
        .replaceAll('<section ', '<section role="group" '),
    );
  }
  return rendered.get(key)!;
}
