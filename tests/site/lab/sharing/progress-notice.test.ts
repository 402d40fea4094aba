import { signal } from '@preact/signals';
import { h, type FunctionComponent } from 'preact';
import { render } from 'preact-render-to-string';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LabSession } from '../../../../src/lab/session/lab-session.ts';
import InvitationCard from '../../../../src/lab/sharing/InvitationCard.tsx';
import RecordNote from '../../../../src/lab/sharing/RecordNote.tsx';

const STEPS = [{ id: 'leader', title: 'Find the leader' }];

beforeEach(() => void vi.stubGlobal('location', new URL('https://example.com/quorum/')));
afterEach(() => void vi.unstubAllGlobals());

function show(
  part: FunctionComponent<{ session: LabSession }>,
  steps: typeof STEPS,
  isFromLink = true,
): string {
  const session = {
    words: { id: 'quorum', steps },
    invitation: signal({ head: { build: 'a' }, inputs: [] }),
    recordStore: { isFromLink, note: signal('A note.') },
    replayed: signal(undefined),
    failure: signal(undefined),
    isReady: signal(true),
  } as unknown as LabSession;
  return render(h(part, { session }));
}

test('the invitation says when the sender’s steps count', () => {
  expect(show(InvitationCard, STEPS)).toContain('only if you then choose “Make this my lab”');
  expect(show(InvitationCard, [])).not.toContain('your progress');
});

test('the offer to keep a shared lab says that its steps will count', () => {
  expect(show(RecordNote, STEPS)).toContain('finished steps count toward your progress');
  expect(show(RecordNote, [])).not.toContain('your progress');
  expect(show(RecordNote, STEPS, false)).not.toContain('your progress');
});
