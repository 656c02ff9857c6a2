import { locale } from '../../../base/texts.ts';

export function Fact({ name, value }: { readonly name: string; readonly value: string | number }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{typeof value === 'number' ? value.toLocaleString(locale) : value}</dd>
    </div>
  );
}
