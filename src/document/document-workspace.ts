/*
 * The workspace of a page that's one document: it has a step card, and its text has Run buttons. A
 * stepper has neither, so it doesn't load this.
 */
import { h, type ComponentChild, type ComponentType } from 'preact';
import { withholdWhy } from '../chapter/frame/follow-chapter.ts';
import { pointAtDiagram } from '../chapter/names/pointing.ts';
import { embedding } from '../ui/embedding.ts';
import { whenNarrow } from '../ui/sheet.ts';
import MemberStrip from './MemberStrip.tsx';
import Steps from './step-card/Steps.tsx';
import Workspace, { type WorkspaceProps } from '../lab/workspace/Workspace.tsx';
import { connectFrame } from './step-card/connect-frame.ts';
import { reportSessionActivity } from './report-activity.ts';
import { markRunBlocks } from './run/run-marks.ts';
import { findChapterCommands, followTypedCommands } from './run/typed-commands.ts';

export function createDocumentWorkspace(
  props: WorkspaceProps,
  view: ComponentType<WorkspaceProps> = Workspace,
): ComponentChild {
  const { next, session } = props;
  const hasSteps = session.words.steps.length > 0;
  if (hasSteps) connectFrame(session);
  withholdWhy(session);
  pointAtDiagram(session);
  reportSessionActivity(session);
  session.recordStore?.inputs.subscribe(markRunBlocks);
  followTypedCommands(session, findChapterCommands());
  if (embedding() !== 'lab') {
    whenNarrow(() => {
      // The text works without its pictures.
      import('./picture/DocumentPicture.tsx')
        .then(({ showDocumentPictures }) => showDocumentPictures(session))
        .catch(() => undefined);
    });
  }
  const steps = hasSteps && h(Steps, { next, session });
  return h(view, { ...props, steps, members: h(MemberStrip, { session }) });
}
