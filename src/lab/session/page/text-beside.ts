import { computed, signal } from '@preact/signals';
import { isNarrow } from '../../../ui/sheet.ts';
import { isWide } from './width.ts';

export const isNarrowWindow = signal(isNarrow());
addEventListener('resize', () => (isNarrowWindow.value = isNarrow()));

/** False in the phone's sheet, in a lab-only embed and at full width. */
export const isTextBeside = computed(() => !isNarrowWindow.value && !isWide.value);
