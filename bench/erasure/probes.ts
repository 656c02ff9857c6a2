import { readFileSync } from 'node:fs';
import { cpuSecondsOf } from '../cpu.ts';
import { createPost, expected } from '../documents.ts';

// Each probe runs `work` and observes the system from the benchmark's own process.

export const postsPerSecond = 50;
const memorySampleMs = 50;

export interface Cost {
  readonly seconds: number;
  /** Of all processes that the benchmark has started, which include PostgreSQL and NATS. */
  readonly cpuSeconds: number;
}

export async function withCost<T>(work: () => Promise<T>): Promise<T & Cost> {
  const cpuBefore = cpuSecondsOf(process.pid);
  const startedAt = performance.now();
  const result = await work();
  const seconds = (performance.now() - startedAt) / 1_000;
  return { ...result, seconds, cpuSeconds: cpuSecondsOf(process.pid) - cpuBefore };
}

export interface Writers {
  readonly port: number;
  readonly tokens: readonly string[];
  readonly texts: readonly string[];
}

/** Returns the response time in milliseconds. */
export async function timePost({ port, tokens, texts }: Writers, index: number): Promise<number> {
  const startedAt = performance.now();
  const response = await fetch(`http://127.0.0.1:${port}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', authorization: `Bearer ${tokens[index % tokens.length]}` },
    body: createPost(texts[index % texts.length]!),
  });
  const body = await response.text();
  if (!body.includes(expected.mutation)) throw new Error(`a post failed with HTTP ${response.status}: ${body}`);
  return performance.now() - startedAt;
}

/**
 * Posts in an open loop, so that a request arrives near the start of every pause.
 * @throws if any request fails.
 */
export async function withWriters<T>(writers: Writers, work: () => Promise<T>): Promise<T & { readonly waitsMs: readonly number[] }> {
  const waits: Promise<number>[] = [];
  const timer = setInterval(() => {
    const wait = timePost(writers, waits.length);
    // Failures are reported once the work has ended.
    wait.catch(() => undefined);
    waits.push(wait);
  }, 1_000 / postsPerSecond);
  const result = await work().finally(() => clearInterval(timer));
  return { ...result, waitsMs: await Promise.all(waits) };
}

export async function withMemory<T>(pid: number, work: () => Promise<T>): Promise<T & { beforeMb: number; addedMb: number }> {
  const beforeMb = anonymousMbOf(pid);
  let peakMb = beforeMb;
  const timer = setInterval(() => (peakMb = Math.max(peakMb, anonymousMbOf(pid))), memorySampleMs);
  const result = await work().finally(() => clearInterval(timer));
  return { ...result, beforeMb, addedMb: peakMb - beforeMb };
}

/** Includes descendants other than PostgreSQL. Mapped files, such as the log, do not count, because the kernel can evict their pages. */
function anonymousMbOf(pid: number): number {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    if (/^Name:\s+postgres/.test(status)) return 0;
    const children: string[] = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? [];
    return children.reduce((sum, child) => sum + anonymousMbOf(Number(child)), Number(/RssAnon:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1_024);
  } catch {
    // The process has ended.
    return 0;
  }
}
