/** The label of the Hint button, once `shown` hints have been given. */
export function labelHintButton(shown: number): string {
  return shown === 0 ? 'Hint' : 'Next hint';
}
