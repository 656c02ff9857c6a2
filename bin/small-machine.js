import { totalmem } from 'node:os';

/** Whether the machine, or its container, has too little memory to trade any for speed. */
export const isSmallMachine = Math.min(totalmem(), process.constrainedMemory?.() || Infinity) < 1.5e9;
