import { useMemo, useState } from 'preact/hooks';
import { shuffle } from '../../questions/option-order.ts';
import { DIFFICULTY_LABELS } from '../../curriculum/incidents/cluster-text.ts';
import { linkTo } from '../../link-to.ts';
import type { Course, CourseIncident } from '../../progress/course.ts';
import Assumes from '../../progress/next-step/Assumes.tsx';
import { isMarkdownIncident, makeCheck, pathOfCheck } from '../../progress/practice/check-link.ts';
import LinkField from './LinkField.tsx';
import PastChecks from './PastChecks.tsx';
import { LIMIT_MINUTES } from '../../progress/practice/on-call-run.ts';

/** Two easy incidents, and a medium one or the team's own, fit the time for a newcomer. */
function pickIncidents({ incidents }: Course): CourseIncident[] {
  const mixed = shuffle(incidents, String(Math.random()));
  const [own] = mixed.filter(({ id }) => isMarkdownIncident(id));
  const take = (level: string, count: number): CourseIncident[] =>
    mixed.filter(({ difficulty }) => difficulty === level).slice(0, count);
  return [...take('easy', 2), ...(own ? [own] : take('medium', 1))];
}

function groupIncidents({ incidents }: Course): [label: string, members: CourseIncident[]][] {
  const labelOf = ({ difficulty, id }: CourseIncident): string =>
    isMarkdownIncident(id) ? 'Your team’s' : DIFFICULTY_LABELS[difficulty];
  const labels = [...new Set(incidents.map(labelOf))];
  return labels.map((label) => [label, incidents.filter((one) => labelOf(one) === label)]);
}

function describeIncident({ difficulty, id }: CourseIncident): string {
  if (isMarkdownIncident(id)) return 'your team’s';
  return id.startsWith('team/') ? `your team’s, ${difficulty}` : difficulty;
}

export default function CheckMaker({ course }: { course: Course }) {
  const [chosen, setChosen] = useState(() => pickIncidents(course));
  const href = useMemo(() => linkTo(pathOfCheck(makeCheck(chosen))), [chosen]);
  const choose = (at: number, id: string): void =>
    setChosen(
      chosen.with(
        at,
        course.incidents.find((one) => one.id === id)!,
      ),
    );
  return (
    <div class="q-prose">
      <p>
        Choose three incidents and send the link. Everyone who opens it gets the same hidden causes
        and {LIMIT_MINUTES} minutes, and can send you their result. Keep the link to reuse the
        check.
      </p>
      {chosen.map((incident, at) => (
        <label key={at} class="q-field">
          Incident {at + 1}
          <select
            value={incident.id}
            onChange={({ currentTarget }) => choose(at, currentTarget.value)}
          >
            {groupIncidents(course).map(([label, incidents]) => (
              <optgroup key={label} label={label}>
                {incidents.map((one) => (
                  <option
                    key={one.id}
                    value={one.id}
                    disabled={one !== incident && chosen.includes(one)}
                  >
                    {one.title} ({describeIncident(one)})
                  </option>
                ))}
              </optgroup>
            ))}
          </select>
        </label>
      ))}
      <LinkField label="Link to this check" url={location.origin + href}>
        <a class="button" href={href}>
          Take it yourself
        </a>
      </LinkField>
      <Assumes slugs={chosen.flatMap(({ assumes }) => assumes)} />
      <PastChecks />
    </div>
  );
}
