import { vi } from 'vitest';
import { runTestCommand } from '../../labs/host/node/test-command.ts';
import { makeTestFolder } from '../host/test-folder.ts';

/** Runs `quorate test .` in this process, in a new folder with these files. */
export async function runTest(
  files: Record<string, string>,
  ...flags: string[]
): Promise<{ code: number; stdout: string; stderr: string }> {
  vi.stubEnv('INIT_CWD', makeTestFolder(files));
  const writes = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockReturnValue(true),
  );
  try {
    const code = await runTestCommand(['.', ...flags], 'quorate test', 'quorate adapt');
    const [stdout, stderr] = writes.map(({ mock }) => mock.calls.map(([text]) => text).join(''));
    return { code, stdout: stdout!, stderr: stderr! };
  } finally {
    for (const write of writes) write.mockRestore();
    vi.unstubAllEnvs();
  }
}
