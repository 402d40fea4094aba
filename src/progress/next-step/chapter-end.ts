/* Adds the recommendation to a chapter's last page, between its summary and its further reading. */
import { h, render } from 'preact';
import NextStep from './NextStep.tsx';

const stepper = document.querySelector<HTMLElement>('.q-stepper')!;
const page = [...stepper.querySelectorAll('.q-page')].at(-1)!;
const place = document.createElement('div');
const reading = page.querySelector('#further-reading')?.closest('.q-page > *');
if (reading) reading.before(place);
else (page.querySelector('.q-why') ?? page).append(place);
render(h(NextStep, { after: { kind: 'chapter', slug: stepper.dataset['slug']! } }), place);
