// Keep this file free of imports: the CLI uses it before loading anything else.

/** Older servers do not support stream metadata, which stores the log's format. */
export const versionMin = '2.10.0';

/**
 * The minimum for a replicated log. After a leader fails, reads from older servers may miss the last acknowledged commit (seen with
 * 2.10.27). They also no longer receive security fixes.
 */
export const versionMinReplicated = '2.11.0';

/**
 * The minimum for erasing a replicated log. The fence relies on only the leader enforcing `max_msg_size`. If followers did too, they could
 * drop a commit that the leader has acknowledged. This is the oldest series in which that was verified.
 */
export const versionMinReplicatedErasure = '2.15.0';

/** Compares `major.minor.patch` versions, ignoring any suffix such as `-RC.1`. */
export function isOlder(version: string, than: string): boolean {
  const [left, right] = [version, than].map((text) => text.split(/[.-]/).map(Number)) as [number[], number[]];
  const index = [0, 1, 2].find((part) => left[part] !== right[part]);
  return index !== undefined && !((left[index] ?? 0) > (right[index] ?? 0));
}
