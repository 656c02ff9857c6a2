let count = 0;

/** Returns a unique id, because two runners of a projection must not share one. */
export const newNodeId = (): string => `node${process.pid}_${++count}`;
