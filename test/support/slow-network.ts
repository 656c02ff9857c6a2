import { setTimeout as delay } from 'node:timers/promises';
import type { Window } from './windows.ts';

/** Adds latency to the window's matching requests. `latencyMsOf` gets the body of each, which is empty for a GET. */
export async function addLatency(window: Window, url: RegExp, latencyMsOf: (body: string) => number): Promise<void> {
  await window.route(url, async (route) => {
    await delay(latencyMsOf(route.request().postData() ?? ''));
    await route.continue();
  });
}
