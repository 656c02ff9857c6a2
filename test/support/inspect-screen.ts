import { join } from 'node:path';
import { expect } from 'vitest';
import { axeViolations, type Window } from './windows.ts';

export const viewport = { width: 390, height: 844 };
const screenshots = process.env['STARLING_SCREENSHOTS'];

/** Checks that a phone's screen is accessible and fits, and saves it in two widths if STARLING_SCREENSHOTS is set. */
export async function inspect(window: Window, name: string, readySelector: string): Promise<void> {
  await window.locator(readySelector).first().waitFor();
  expect([...(await axeViolations(window, 'main')), ...window.complaints]).toEqual([]);
  expect(await window.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
  for (const width of screenshots ? [1280, viewport.width] : []) {
    await window.setViewportSize({ ...viewport, width });
    await window.screenshot({ path: join(screenshots!, `${name}-${width}.png`), fullPage: true });
  }
}
