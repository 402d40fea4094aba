/** Rejects with the message `why` if the promise doesn't settle within `limitMs`. */
export function withTimeout<T>(limitMs: number, why: string, what: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(why)), limitMs);
    what.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
