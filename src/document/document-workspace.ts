/*
 * The workspace of a page that's one document: it has a step card, and its text has Run buttons. A
 * stepper has neither, so it doesn't load this.
 */
import { h, type ComponentChild, type ComponentType } from 'preact';
import MemberStrip from '../sheet/MemberStrip.tsx';
import Steps from '../steps/Steps.tsx';
import Workspace, { type WorkspaceProps } from '../workspace/Workspace.tsx';
import { connectFrame } from './connect-frame.ts';
import { reportSessionActivity } from './report-activity.ts';
import { markRunBlocks } from './run-marks.ts';
import { findChapterCommands, followTypedCommands } from './typed-commands.ts';

export function createDocumentWorkspace(
  props: WorkspaceProps,
  view: ComponentType<WorkspaceProps> = Workspace,
): ComponentChild {
  const { next, session } = props;
  const hasSteps = session.words.steps.length > 0;
  if (hasSteps) connectFrame(session);
  reportSessionActivity(session);
  session.recordStore?.inputs.subscribe(markRunBlocks);
  followTypedCommands(session, findChapterCommands());
  const steps = hasSteps && h(Steps, { next, session });
  return h(view, { ...props, steps, members: h(MemberStrip, { session }) });
}
