import { signal } from '@preact/signals';

/** True while a Markdown incident's diagram shows only the topology. */
export const isStatusCovered = signal(false);
