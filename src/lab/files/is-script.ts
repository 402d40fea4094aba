/** Whether the lab's `node` can run a file with this name. */
export function isScript(name: string): boolean {
  return /\.m?[jt]s$/.test(name);
}
