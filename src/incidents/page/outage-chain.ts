/* What a debrief loads on demand. */
export { default as WhyMarks } from '../../diagram/why/WhyMarks.tsx';
export { default as Chain } from '../../lab/why/Chain.tsx';
export { default as PathText } from '../../lab/why/PathText.tsx';
