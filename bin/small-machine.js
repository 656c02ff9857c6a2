import { totalmem } from 'node:os';

const memoryBytes = Math.min(totalmem(), process.constrainedMemory?.() || Infinity);

/** Whether the machine, or its container, has too little memory to trade any for speed. */
export const isSmallMachine = memoryBytes < 1.5e9;

/** Whether it has so little that an erasure fits only if speed is traded for memory. */
export const isMemoryScarce = memoryBytes < 700 * 1024 ** 2;
