/** A count and its noun: "1 pod", "0 pods", "2 questions are". */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
