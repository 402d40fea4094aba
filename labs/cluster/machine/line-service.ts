/** A Unix socket service that answers one request line and then closes the connection. */
export interface LineService {
  ask(line: string): string;
}
