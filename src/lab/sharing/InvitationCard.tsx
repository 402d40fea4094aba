import { DEMO_BUILD } from '../../../labs/host/protocol/demo.ts';
import { nameSetupMarks } from '../../../labs/host/protocol/setup-mark.ts';
import type { LabSession } from '../session/lab-session.ts';
import { previewActions } from '../session/records/record-actions.ts';
import { urlWithoutHash } from '../session/page/step-url.ts';
import CodeText from '../../ui/CodeText.tsx';
import SavedFiles from '../files/SavedFiles.tsx';
import { continueDemo } from './continue-demo.ts';
import { openSharedLab } from './open-shared-lab.ts';

/** Previews the actions in a shared lab and asks whether to replay them. */
export default function InvitationCard({ session }: { session: LabSession }) {
  const { value: invitation } = session.invitation;
  if (invitation === undefined) return null;
  const back = <a href={urlWithoutHash()}>Back to my lab</a>;
  if ('problem' in invitation) {
    return (
      <div class="q-invitation">
        <p role="alert">{invitation.problem}</p>
        {back}
      </div>
    );
  }
  const isDemo = invitation.head.build === DEMO_BUILD;
  const accept = (): void =>
    isDemo ? continueDemo(session, invitation) : openSharedLab(session, invitation);
  const { steps } = session.words;
  const actions = previewActions(invitation.inputs).map((name) => nameSetupMarks(name, steps));
  return (
    <section class="q-invitation" aria-label="Shared cluster">
      <h3>{isDemo ? 'Continue from the demo' : 'Someone shared this cluster with you'}</h3>
      <p>
        This replays these actions in a new lab. Your own lab won’t change.
        {steps.length > 0 &&
          ' Steps that are already finished count toward your progress only if you then choose ' +
            '“Make this my lab”.'}
      </p>
      <ol tabIndex={0} aria-label="Actions to replay">
        {actions.map((action, at) => (
          <li key={at}>
            <CodeText text={action} />
          </li>
        ))}
      </ol>
      <SavedFiles inputs={invitation.inputs} />
      <div class="q-row">
        <button type="button" class="q-primary" onClick={accept}>
          Open it
        </button>
        {back}
      </div>
    </section>
  );
}
