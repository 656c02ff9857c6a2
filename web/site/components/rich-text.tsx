import { isRemoteHandle } from '../../../src/text/addresses.ts';
import { site } from '../../base/site.ts';
import { isUnknownHandle } from '../model/unknown-handles.ts';
import type { TextProps } from './emoji-text.tsx';
import { FormattedText } from './formatted-text.tsx';

const holderOf = (handle: string) => ((site.federates && isRemoteHandle(handle)) || !isUnknownHandle(handle) ? handle : undefined);

/** A text that does not record whom it mentions, such as a bio or a message. A mention leads to whoever has the handle now. */
export function RichText(props: TextProps) {
  return <FormattedText {...props} mentioned={holderOf} />;
}
