/** Reloads now and then while the page is visible, and when it becomes visible. Returns the function that stops that. */
export function keepFresh(reload: () => Promise<void>, intervalMs: number): () => void {
  const reloadIfVisible = () => void (document.hidden || reload());
  const timer = setInterval(reloadIfVisible, intervalMs);
  document.addEventListener('visibilitychange', reloadIfVisible);
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', reloadIfVisible);
  };
}
