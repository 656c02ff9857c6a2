import type { ComponentChildren } from 'preact';
import './empty.css';

interface EmptyProps {
  readonly title: string;
  readonly text?: string;
  readonly children?: ComponentChildren;
}

/** An empty state, illustrated with a branch. */
export function Empty({ title, text, children }: EmptyProps) {
  return (
    <div class="empty">
      <svg viewBox="0 0 160 60" aria-hidden="true">
        <path d="M4 46c40 4 90-6 152-10M52 48c8-12 18-16 30-20M108 41c6-7 10-14 22-18" />
        <path class="leaf" d="M82 28c4-8 10-9 16-8-1 7-8 11-16 8zM130 23c3-7 9-8 14-7-1 6-7 10-14 7z" />
      </svg>
      <h2>{title}</h2>
      {text !== undefined && <p>{text}</p>}
      {children}
    </div>
  );
}
