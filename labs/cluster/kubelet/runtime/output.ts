import { Stream, type StreamError, type Task } from '../../kernel/index.ts';

/** In characters. Source: pkg/probe/exec `maxReadLength` */
const KEPT_MAX = 10_240;

/** Captures the output of `execSync`, up to `KEPT_MAX`. */
export class ExecSyncOutput extends Stream {
  text = '';
  override *write(text: string): Task<StreamError | undefined> {
    this.text += text.slice(0, KEPT_MAX - this.text.length);
    return undefined;
  }
}
