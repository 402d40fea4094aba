/** Why the simulator differs from a recording, by the recording's name and the difference's key. */
export const knownDifferences: Readonly<Record<string, Readonly<Record<string, string>>>> = {};
