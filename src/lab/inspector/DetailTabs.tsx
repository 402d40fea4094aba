import { useId, useState } from 'preact/hooks';
import type { Target } from '../../diagram/target.ts';
import type { LabSession } from '../session/lab-session.ts';
import { nextIndex } from '../../ui/roving.ts';
import { WORKSTATION, type Action } from './actions/action.ts';
import { AllActions } from './Actions.tsx';
import type { Details } from './details/details.ts';
import Facts from './Facts.tsx';
import LogLines from './LogLines.tsx';

interface Props {
  session: LabSession;
  details: Details;
  onSelect: (target: Target) => void;
  onPerform: (action: Action) => void;
}

/** Tabs for state, logs, events and actions, with a command that shows the same in a terminal. */
export default function DetailTabs({ session, details, onSelect, onPerform }: Props) {
  const id = useId();
  const [chosen, choose] = useState('State');
  const { logs, events, actions } = details;
  const tabs = [
    'State',
    ...(logs ? ['Logs'] : []),
    ...(events ? ['Events'] : []),
    ...(actions.length > 0 ? ['All actions'] : []),
  ];
  const tab = tabs.includes(chosen) ? chosen : 'State';
  const feed = { Logs: logs, Events: events }[tab];
  const { command } = feed ?? details;

  const onKeyDown = (event: KeyboardEvent): void => {
    const next = nextIndex(event.key, tabs.indexOf(tab), tabs.length);
    if (next === undefined) return;
    event.preventDefault();
    choose(tabs[next]!);
    (event.currentTarget as Element).querySelectorAll('button')[next]?.focus();
  };
  return (
    <>
      <div class="q-inspector-tabs" role="tablist" aria-label="Details" onKeyDown={onKeyDown}>
        {tabs.map((name) => (
          <button
            key={name}
            type="button"
            role="tab"
            aria-selected={name === tab}
            aria-controls={id}
            tabIndex={name === tab ? 0 : -1}
            onClick={() => choose(name)}
          >
            {name}
          </button>
        ))}
      </div>
      <div
        key={tab}
        id={id}
        class={`q-inspector-body${feed ? ' is-feed' : ''}`}
        role="tabpanel"
        aria-label={tab}
        tabIndex={0}
      >
        {tab === 'State' && <Facts facts={details.facts} onSelect={onSelect} />}
        {feed && <LogLines session={session} source={feed.source} />}
        {tab === 'All actions' && <AllActions actions={actions} onPerform={onPerform} />}
      </div>
      {tab !== 'All actions' && (
        <div class="q-inspector-command">
          <code>{command}</code>
          <button type="button" onClick={() => session.runCommand(command, WORKSTATION)}>
            Run
          </button>
        </div>
      )}
    </>
  );
}
