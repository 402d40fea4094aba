/** The file name of the reader's program, from the User-Agent that its kube.ts sends. */
export function readerProgramOf(userAgent: string | undefined): string | undefined {
  return userAgent?.endsWith(' (exercise)') ? userAgent.split('/')[0]!.slice(0, 40) : undefined;
}
