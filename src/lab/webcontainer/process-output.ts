import type { WebContainerProcess } from '@webcontainer/api';

/** How long to wait for output after a process exits. That output usually says why it ended. */
const LAST_OUTPUT_MS = 250;

/**
 * Passes on a process's output and returns its exit code. It doesn't rely on the output stream
 * closing, which the WebContainer API doesn't promise.
 */
export async function readUntilExit(
  process: WebContainerProcess,
  onOutput: (chunk: string) => void,
): Promise<number> {
  let hasEnded = false;
  const reader = process.output.getReader();
  const read = async (): Promise<void> => {
    for (;;) {
      const { done, value } = await reader.read();
      if (done || hasEnded) return;
      onOutput(value);
    }
  };
  const reading = read();
  try {
    const code = await Promise.race([process.exit, reading.then(() => process.exit)]);
    await Promise.race([reading, new Promise((resolve) => setTimeout(resolve, LAST_OUTPUT_MS))]);
    return code;
  } finally {
    hasEnded = true;
  }
}
