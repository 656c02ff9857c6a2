/** Only one video or audio file plays at a time. */
export function pauseOthers({ target }: Event): void {
  for (const other of document.querySelectorAll<HTMLMediaElement>('video, audio')) if (other !== target) other.pause();
}

/** Returns `0:07`, `12:34` or `1:02:03`. */
export function formatTime(seconds: number): string {
  return new Date(Math.round(seconds) * 1_000)
    .toISOString()
    .slice(11, 19)
    .replace(/^(00:)?0?/, '');
}

/** Returns an empty string if the length is unknown. */
export function formatDuration(seconds: number): string {
  return seconds > 0 ? formatTime(Math.max(1, seconds)) : '';
}
