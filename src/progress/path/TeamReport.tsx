/* Who has finished what on a path, from colleagues' progress files. */
import { render } from 'preact';
import { useState } from 'preact/hooks';
import {
  addFiles,
  describeExportTime,
  listColleagues,
  type Colleague,
  type Team,
  type TeamFile,
} from './colleagues.ts';
import { readStatus, type PathItem } from './path-item.ts';

/** A promise, so that two drops in a row both count. */
let team: Promise<Team> = Promise.resolve({ files: [], problems: [] });

export async function addToReport(
  place: HTMLElement,
  items: readonly PathItem[],
  files: readonly File[],
): Promise<void> {
  team = team.then((known) => addFiles(known.files, files));
  render(<TeamReport items={items} {...await team} />, place);
}

function TeamReport({ files, items, problems }: Team & { items: readonly PathItem[] }) {
  const [separated, setSeparated] = useState<readonly TeamFile[]>([]);
  const colleagues = listColleagues(files, separated);
  const finished = colleagues.filter((colleague) => countDone(items, colleague) === items.length);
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
            Finished this path: {finished.length} of {colleagues.length}. The files come from their
            browsers, and nothing verifies them.
          </p>
          <div class="q-path-report" role="region" aria-label="Your team’s progress" tabIndex={0}>
            <table>
              <thead>
                <tr>
                  <td />
                  {colleagues.map((colleague) => (
                    <th key={colleague.id} scope="col">
                      <bdi translate={false}>{colleague.name}</bdi>
                      <small>
                        {countDone(items, colleague)} of {items.length} done
                      </small>
                      <small>{describeExportTime(colleague, colleagues)}</small>
                      {colleague.hasNamesake && (
                        <small translate={false}>{colleague.fileName}</small>
                      )}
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
          <Guesses
            colleagues={colleagues}
            items={items}
            onSeparate={(file) => setSeparated([...separated, file])}
          />
        </>
      )}
    </>
  );
}

function countDone(items: readonly PathItem[], { source }: TeamFile): number {
  return items.filter((item) => readStatus(item, source).isDone).length;
}

interface GuessesProps {
  readonly colleagues: readonly Colleague[];
  readonly items: readonly PathItem[];
  readonly onSeparate: (file: TeamFile) => void;
}

/** Only the lead can tell whether such a file is from someone else, so each one stays in view. */
function Guesses({ colleagues, items, onSeparate }: GuessesProps) {
  const guesses = colleagues.flatMap(({ presumedEarlier }) => presumedEarlier);
  if (guesses.length === 0) return null;
  return (
    <div class="q-path-guesses">
      <p>
        These files look like earlier exports by someone in the table, who has the same name and all
        of their progress. They don’t say which browser they came from, so check that.
      </p>
      {guesses.map((file) => (
        <p key={file.id}>
          <span>
            <bdi translate={false}>{file.name}</bdi>, {countDone(items, file)} of {items.length}{' '}
            done, in <bdi translate={false}>{file.fileName}</bdi>
          </span>
          <button type="button" class="button" onClick={() => onSeparate(file)}>
            This is someone else
          </button>
        </p>
      ))}
    </div>
  );
}

function ItemRow({ colleagues, item }: { colleagues: readonly Colleague[]; item: PathItem }) {
  return (
    <tr>
      <th scope="row">{item.title}</th>
      {colleagues.map(({ id, source }) => {
        const { isDone, remarks } = readStatus(item, source);
        return (
          <td key={id} class={isDone ? 'is-done' : undefined}>
            {remarks[0]?.text ?? 'To do'}
          </td>
        );
      })}
    </tr>
  );
}
