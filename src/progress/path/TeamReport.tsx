/* Who has finished what on a path, from colleagues' progress files. */
import { render } from 'preact';
import { addColleagues, type Colleague, type Team } from './colleagues.ts';
import { readStatus, type PathItem } from './path-item.ts';

/** A promise, so that two drops in a row both count. */
let team: Promise<Team> = Promise.resolve({ colleagues: [], problems: [] });

export async function addToReport(
  place: HTMLElement,
  items: readonly PathItem[],
  files: readonly File[],
): Promise<void> {
  team = team.then(({ colleagues }) => addColleagues(colleagues, files));
  render(<TeamReport items={items} {...await team} />, place);
}

function TeamReport({ colleagues, items, problems }: Team & { items: readonly PathItem[] }) {
  const countDone = ({ source }: Colleague): number =>
    items.filter((item) => readStatus(item, source).isDone).length;
  const finished = colleagues.filter((colleague) => countDone(colleague) === items.length).length;
  return (
    <>
      <div role="alert" class="q-path-problems">
        {problems.map((problem) => (
          <p key={problem}>{problem}</p>
        ))}
      </div>
      {colleagues.length > 0 && (
        <>
          <p role="status">
            Finished this path: {finished} of {colleagues.length}. The files come from their
            browsers, and nothing verifies them.
          </p>
          <div class="q-path-report" role="region" aria-label="Your team’s progress" tabIndex={0}>
            <table>
              <thead>
                <tr>
                  <td />
                  {colleagues.map((colleague) => (
                    <th key={colleague.identity} scope="col">
                      <bdi translate={false}>{colleague.name}</bdi>
                      <small>
                        {countDone(colleague)} of {items.length} done
                      </small>
                      <small>{colleague.exported}</small>
                    </th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {items.map((item, at) => (
                  <ItemRow key={at} item={item} colleagues={colleagues} />
                ))}
              </tbody>
            </table>
          </div>
        </>
      )}
    </>
  );
}

function ItemRow({ colleagues, item }: { colleagues: readonly Colleague[]; item: PathItem }) {
  return (
    <tr>
      <th scope="row">{item.title}</th>
      {colleagues.map(({ identity, source }) => {
        const { isDone, remarks } = readStatus(item, source);
        return (
          <td key={identity} class={isDone ? 'is-done' : undefined}>
            {remarks[0]?.text ?? 'To do'}
          </td>
        );
      })}
    </tr>
  );
}
