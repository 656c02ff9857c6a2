import { describe, expect, it } from 'vitest';
import { CommandWindow } from '../../../src/operations/verify/command-window.ts';
import type { CommandId } from '../../../src/events/ids.ts';
import { limits } from '../../../src/config/limits.ts';

const day = limits.rememberedCommandsMs;
const id = (number: number) => `c ${number}` as CommandId;

describe('the idempotency window', () => {
  it('holds the last 256 commands, however old', () => {
    const window = new CommandWindow();
    for (let number = 0; number < 256; number += 1) expect(window.add(id(number), number + 1, 0)).toBe(undefined);
    expect(window.add(id(0), 300, 30 * day)).toBe(1);
  });

  it('drops a command only after both 256 more commands and 24 hours', () => {
    const window = new CommandWindow();
    for (let number = 0; number < 257; number += 1) window.add(id(number), number + 1, number);
    expect(window.add(id(0), 300, day)).toBe(1);
    const later = new CommandWindow();
    for (let number = 0; number < 257; number += 1) later.add(id(number), number + 1, number);
    expect(later.add(id(0), 300, day + 1)).toBe(undefined);
  });

  it('still expires commands after a fast clock is corrected', () => {
    const window = new CommandWindow();
    window.add(id(0), 1, 1_000 * day);
    for (let number = 1; number < 300; number += 1) window.add(id(number), number + 1, number);
    expect(window.add(id(0), 300, 2 * day)).toBe(undefined);
  });

  it('holds every command from the last 24 hours, and drops older ones', () => {
    const window = new CommandWindow();
    for (let number = 0; number < 20_000; number += 1) window.add(id(number), number + 1, number * 10);
    expect(window.add(id(3), 30_000, 200_000)).toBe(4);
    expect(window.add(id(19_000), 30_001, 190_000 + day)).toBe(19_001);
    expect(window.add(id(18_000), 30_002, 190_000 + day)).toBe(undefined);
  });
});
