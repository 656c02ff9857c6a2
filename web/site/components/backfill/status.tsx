import { Spinner } from '../../../ui/spinner.tsx';
import './status.css';

export function BackfillStatus({ text }: { readonly text: string }) {
  return (
    <div class="backfill" role="status">
      <span aria-hidden="true">
        <Spinner />
      </span>
      {text}
    </div>
  );
}
