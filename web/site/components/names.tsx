import { hostOfHandle } from '../../../src/text/addresses.ts';
import { rich } from '../../base/texts.ts';
import type { UserName } from '../model/types.ts';
import { DisplayName } from './emoji-text.tsx';

/** Renders "Ada", "Ada and Bob" or "Ada and 2 others", isolating each name's text direction. */
export function Names({ of: [first, second, ...others] }: { readonly of: readonly UserName[] }) {
  const name = first && <NameWithHost of={first} />;
  if (others.length > 0) return <>{rich('common.manyNames', { name, count: others.length + 1 })}</>;
  return <>{second ? rich('common.twoNames', { name, other: <NameWithHost of={second} /> }) : name}</>;
}

/** For places that show no handle: a remote user's name is followed by their server. */
export function NameWithHost({ of }: { readonly of: UserName }) {
  const host = hostOfHandle(of.handle);
  return (
    <>
      <DisplayName of={of} />
      {host && ` (\u2066${host}\u2069)`}
    </>
  );
}
