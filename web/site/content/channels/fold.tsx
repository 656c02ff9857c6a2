import type { ComponentChildren } from 'preact';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import './fold.css';

interface FoldProps {
  /** Identifies the fold in the history entry, so that Back finds it as it was left. */
  readonly name: string;
  readonly line: ComponentChildren;
  readonly children: ComponentChildren;
}

/** A single line above a channel's posts, which expands to show its content. */
export function Fold({ name, line, children }: FoldProps) {
  const [isOpen, setOpen] = useHistoryState(name, false);
  return (
    <section class={`channel-fold channel-${name}`}>
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {line}
      </button>
      {isOpen && children}
    </section>
  );
}
