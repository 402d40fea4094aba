/* What the reader typed that is part of their results. The rest is ids, choices and times. */
import { asOwnCommands, type OwnText } from '../../ui/review/review-outgoing.ts';
import type { Progress } from '../progress-data.ts';
import { formatDay, onCallFormat, type Run } from './on-call-run.ts';

export function listCheckTexts({ name, outcomes, startedMs }: Run): OwnText[] {
  const day = formatDay(startedMs);
  const texts = outcomes.flatMap(({ commands, title }) =>
    asOwnCommands(`Your commands in “${title}”, ${day}`, commands),
  );
  if (name.trim() !== '') texts.push({ title: `Your name in the check of ${day}`, text: name });
  return texts;
}

export function listProgressTexts({ practice = {} }: Progress): OwnText[] {
  return Object.entries(practice).flatMap(([key, value]) =>
    key.startsWith(`${onCallFormat.id}:`) && onCallFormat.isValid(value)
      ? value.flatMap(listCheckTexts)
      : [],
  );
}
