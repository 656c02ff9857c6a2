import { signal } from '@preact/signals';
import './toast.css';

interface Toast {
  readonly text: string;
  readonly link?: { readonly text: string; readonly href: string };
}

const shownMs = 5_000;
const toast = signal<Toast | null>(null);
let timer: ReturnType<typeof setTimeout> | undefined;

/** Shows a short message that disappears after a few seconds. */
export function showToast(text: string, link?: Toast['link']): void {
  toast.value = { text, ...(link && { link }) };
  clearTimeout(timer);
  timer = setTimeout(() => (toast.value = null), shownMs);
}

export function Toasts() {
  const { value } = toast;
  return (
    <div class="toasts" role="status">
      {value && (
        <p class="toast" key={value.text}>
          {value.text}
          {value.link && <a href={value.link.href}>{value.link.text}</a>}
        </p>
      )}
    </div>
  );
}
