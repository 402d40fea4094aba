import type { Adaptation } from './adaptation.ts';
import Guesses from './Guesses.tsx';
import Message from './Message.tsx';
import Modal from './Modal.tsx';
import type { Workbench } from './workbench.ts';

/** The dialog in which the author reviews the adapter's guesses. */
export default function Adapt({ adaptation, bench }: { adaptation: Adaptation; bench: Workbench }) {
  const { guesses, original, problem, text } = adaptation;
  const isAdapted = guesses.value?.length === 0 && text.value === original;
  const apply = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const dialog = (event.currentTarget as Element).closest('dialog')!;
    const adapted = await adaptation.finish();
    if (adapted === undefined) return;
    dialog.close();
    bench.applyAdapted(adaptation, adapted);
    if (event.submitter?.getAttribute('value') === 'test') await bench.startTest();
  };
  return (
    <Modal title="Adapt this runbook" isLong onClose={() => bench.closeAdapt()}>
      <p role="status">{describeState(adaptation, isAdapted)}</p>
      <form class="q-adapt" onSubmit={(event) => void apply(event)}>
        {guesses.value && <Guesses adaptation={adaptation} guesses={guesses.value} />}
        <footer hidden={isAdapted}>
          <p class="q-create-notice" role="alert">
            {problem.value ? <Message text={problem.value} /> : null}
          </p>
          {guesses.value && (
            <>
              <button type="submit">Apply</button>
              <button type="submit" value="test" class="q-primary">
                Apply and test
              </button>
            </>
          )}
        </footer>
      </form>
    </Modal>
  );
}

function describeState({ guesses, problem }: Adaptation, isAdapted: boolean): string {
  if (guesses.value === undefined) return problem.value ? '' : 'Reading the runbook…';
  if (isAdapted) return 'This runbook is already adapted. Change its settings in the frontmatter.';
  const check =
    guesses.value.length > 0 ? 'Check these guesses, and change any that are wrong. ' : '';
  return `${check}The settings go in the frontmatter, so your prose and commands stay the same.`;
}
