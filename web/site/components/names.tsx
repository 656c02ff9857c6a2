import { rich } from '../../base/texts.ts';
import type { UserName } from '../model/types.ts';

/** Renders "Ada", "Ada and Bob" or "Ada and 2 others", isolating each name's text direction. */
export function Names({ of: [first, second, ...others] }: { readonly of: readonly UserName[] }) {
  const name = <bdi>{first?.name}</bdi>;
  if (others.length > 0) return <>{rich('common.manyNames', { name, count: others.length + 1 })}</>;
  return second ? <>{rich('common.twoNames', { name, other: <bdi>{second.name}</bdi> })}</> : name;
}
