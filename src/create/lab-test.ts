import { signal } from '@preact/signals';
import type { MarkdownLab, TestReply, TestSummary } from '../../labs/host/protocol/lab-file.ts';
import { runTest } from './run-test.ts';
import type { Problem } from './workbench.ts';

/** One run of the test, with its results so far. */
export class LabTest {
  readonly state = signal<'running' | 'passed' | 'failed' | 'cancelled' | 'crashed'>('running');
  readonly passedParts = signal<readonly string[]>([]);
  readonly problems = signal<readonly Problem[]>([]);
  readonly fileId: string;
  summary: TestSummary | undefined;
  crashMessage = '';
  readonly #stop: () => void;

  constructor(file: MarkdownLab) {
    this.fileId = file.id;
    this.#stop = runTest(file, (reply) => this.#receive(reply));
  }

  cancel(): void {
    this.#stop();
    if (this.state.value === 'running') this.state.value = 'cancelled';
  }

  #receive(reply: TestReply): void {
    switch (reply.type) {
      case 'test-passed':
        this.passedParts.value = [...this.passedParts.value, reply.part];
        return;
      case 'test-warning':
        return this.#add({ ...reply.warning, severity: 'warning' });
      case 'test-note':
        return this.#add({ ...reply.note, severity: 'info' });
      case 'test-failed':
        return this.#add({ ...reply.failure, severity: 'error' });
      case 'test-ended':
        this.summary = reply.summary;
        this.state.value = reply.summary.hasPassed ? 'passed' : 'failed';
        return;
      case 'test-crashed':
        this.crashMessage = reply.message;
        this.state.value = 'crashed';
    }
  }

  #add(problem: Problem): void {
    this.problems.value = [...this.problems.value, problem];
  }
}
