import { useEffect, useRef } from 'preact/hooks';
import { Icon } from '../../../ui/icon.tsx';
import './search.css';

export const queryLengthMax = 200;
const debounceMs = 250;

interface SearchFieldProps {
  readonly label: string;
  readonly text: string;
  readonly maxLength?: number;
  /** Called when the user pauses, and when they press Enter. */
  readonly onSearch: (text: string, isSubmitted: boolean) => void;
}

export function SearchField({ label, text, maxLength = queryLengthMax, onSearch }: SearchFieldProps) {
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const onInput = (event: Event) => {
    const { value } = event.currentTarget as HTMLInputElement;
    clearTimeout(timer.current);
    timer.current = setTimeout(() => onSearch(value.trim(), false), debounceMs);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || event.isComposing) return;
    clearTimeout(timer.current);
    onSearch((event.currentTarget as HTMLInputElement).value.trim(), true);
  };
  return (
    <label class="search-field">
      <Icon name="search" />
      <input
        type="search"
        aria-label={label}
        placeholder={label}
        maxLength={maxLength}
        dir="auto"
        defaultValue={text}
        autofocus
        onInput={onInput}
        onKeyDown={onKeyDown}
      />
    </label>
  );
}
