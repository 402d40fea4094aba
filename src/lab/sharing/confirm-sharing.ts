import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';

/**
 * Call before copying or downloading a record. If it has Secrets, this asks the reader first.
 *
 * @param what What would contain the record, such as "link or file".
 */
export async function confirmSharing(
  inputs: readonly RecordedInput[],
  what: string,
  cancelLabel = 'Cancel',
): Promise<boolean> {
  // Most labs never mention one, and a download here could cost the click its clipboard access.
  const typed = inputs.map(({ input }) => ('text' in input ? input.text : JSON.stringify(input)));
  const ran = inputs.flatMap(({ results = [] }) => results.map(({ line }) => line));
  if (!/secret/i.test([...typed, ...ran].join(''))) return true;
  return import('./SecretsDialog.tsx').then(
    ({ askAboutSecrets }) => askAboutSecrets(inputs, what, cancelLabel),
    () => confirm(`The ${what} may include Secrets from your files and commands. Continue?`),
  );
}
