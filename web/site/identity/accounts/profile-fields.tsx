import { RichText } from '../../components/rich-text.tsx';
import type { Profile } from '../../model/fragments.generated.ts';
import { EmojiText } from '../../components/emoji-text.tsx';
import './profile-fields.css';

/** A profile that an earlier version stored in the browser has no fields. */
export function ProfileFields({ fields = [], remote }: Partial<Pick<Profile, 'fields' | 'remote'>>) {
  if (fields.length === 0) return null;
  return (
    <dl class="profile-fields">
      {fields.map(({ name, value }, index) => (
        <div key={index}>
          <dt>
            <bdi>
              <EmojiText text={name} remote={remote} />
            </bdi>
          </dt>
          <dd>
            <bdi>
              <RichText text={value} remote={remote} />
            </bdi>
          </dd>
        </div>
      ))}
    </dl>
  );
}
