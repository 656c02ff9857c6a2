import { useEffect, useMemo, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Avatar } from '../../../ui/avatar.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form } from '../../../ui/form.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { mutate } from '../../model/mutate.ts';
import { sendPicture } from '../../instance/media/send-picture.ts';
import { changeViewer } from '../../model/viewer.ts';
import { FilePicker, useObjectUrl } from '../../instance/media/file-picker.tsx';
import { UserAvatar, ProfileHeader } from '../../components/user-avatar.tsx';
import type { FormValues } from '../../../ui/form.tsx';
import type { Profile } from '../../model/fragments.generated.ts';
import { updateProfileMutation } from './operations.generated.ts';
import './edit-profile.css';

/** In pixels, as the server keeps them. */
const sizes = { header: { width: 1500, height: 500 }, avatar: { width: 400, height: 400 } } as const;
const words = {
  header: {
    chosen: t('profile.newHeader'),
    choose: t('profile.chooseHeader'),
    remove: t('profile.removeHeader'),
    move: t('profile.moveHeader'),
    refused: t('profile.headerFailed'),
  },
  avatar: {
    chosen: t('profile.newAvatar'),
    choose: t('profile.chooseAvatar'),
    remove: t('profile.removeAvatar'),
    move: t('profile.moveAvatar'),
    refused: t('profile.avatarFailed'),
  },
};
const middle = 0.5;
const purposes = ['header', 'avatar'] as const;
type Purpose = (typeof purposes)[number];

interface Chosen {
  readonly file: File;
  /** Which part is kept: 0 is the top or the left, 1 the other end. */
  readonly position: number;
  /** Once the browser has shown it. */
  readonly image?: HTMLImageElement;
}

export function EditProfile({ profile, onClose }: { readonly profile: Profile; readonly onClose: () => void }) {
  /** Absent stays, null is removed. */
  const [changes, setChanges] = useState<Partial<Record<Purpose, Chosen | null>>>({});
  const [sent, setSent] = useState<number>();
  const closing = useMemo(() => new AbortController(), []);
  useEffect(() => () => closing.abort(), []);
  const change = (purpose: Purpose) => (to: Chosen | null) => setChanges((all) => ({ ...all, [purpose]: to }));

  const idOf = async (purpose: Purpose) => {
    const chosen = changes[purpose];
    if (!chosen) return chosen;
    try {
      const part = await partOf(chosen, purpose);
      return await sendPicture(part, { purpose, onProgress: setSent, signal: closing.signal });
    } catch (cause) {
      throw new Error(`${words[purpose].refused} ${(cause as Error).message}`, { cause });
    } finally {
      setSent(undefined);
    }
  };
  const save = async ({ name, bio }: FormValues) => {
    const input = { name, bio, avatar: await idOf('avatar'), header: await idOf('header') };
    const { user } = await mutate(updateProfileMutation, input);
    changeViewer(user);
    onClose();
  };
  return (
    <Dialog title={t('profile.edit')} onClose={onClose}>
      <Form submit={t('common.save')} onSubmit={save}>
        <div>
          {purposes.map((purpose) => (
            <PictureField key={purpose} purpose={purpose} profile={profile} chosen={changes[purpose]} onChange={change(purpose)} />
          ))}
          {purposes.map((purpose) => (
            <Position key={purpose} purpose={purpose} chosen={changes[purpose]} onChange={change(purpose)} />
          ))}
        </div>
        <label class="field">
          <span>{t('common.name')}</span>
          <input class="input" name="name" dir="auto" defaultValue={profile.name} />
        </label>
        <label class="field">
          <span>{t('profile.bio')}</span>
          <textarea class="input" name="bio" dir="auto" rows={3} defaultValue={profile.bio} />
        </label>
        {sent !== undefined && <progress class="progress" aria-label={t('profile.uploading')} value={sent} />}
      </Form>
    </Dialog>
  );
}

interface FieldProps {
  readonly purpose: Purpose;
  readonly chosen: Chosen | null | undefined;
  readonly onChange: (chosen: Chosen | null) => void;
}

/** Shows the picture as it will be cut. */
function PictureField({ purpose, profile, chosen, onChange }: FieldProps & { readonly profile: Profile }) {
  const { handle, header } = profile;
  const address = useObjectUrl(chosen?.file);
  const stays = chosen === undefined;
  const Shown = stays ? UserAvatar : Avatar;
  return (
    <div class={`picture-field for-${purpose}`}>
      {purpose === 'header' ? <ProfileHeader handle={handle} header={stays ? header : null} /> : <Shown handle={handle} size="l" />}
      {chosen && address && (
        <img
          class="chosen-picture"
          src={address}
          alt={words[purpose].chosen}
          style={{ objectPosition: `${chosen.position * 100}% ${chosen.position * 100}%` }}
          onLoad={(event) => onChange({ ...chosen, image: event.currentTarget })}
        />
      )}
      <span>
        <FilePicker class="on-picture" label={words[purpose].choose} onFiles={([file]) => onChange({ file: file!, position: middle })}>
          <Icon name="camera" />
        </FilePicker>
        {(stays ? profile[purpose] : chosen) && (
          <button
            class="on-picture"
            type="button"
            aria-label={words[purpose].remove}
            title={words[purpose].remove}
            onClick={() => onChange(null)}
          >
            <Icon name="trash" />
          </button>
        )}
      </span>
    </div>
  );
}

function Position({ purpose, chosen, onChange }: FieldProps) {
  const { width, height } = sizes[purpose];
  if (!chosen?.image || chosen.image.naturalWidth * height === chosen.image.naturalHeight * width) return null;
  return (
    <label class="picture-position">
      {words[purpose].move}
      <input
        type="range"
        min={0}
        max={1}
        step={0.02}
        value={chosen.position}
        onInput={(event) => onChange({ ...chosen, position: event.currentTarget.valueAsNumber })}
      />
    </label>
  );
}

/** The server keeps the middle of a picture. Any other part is cut out here. */
async function partOf({ file, position, image }: Chosen, purpose: Purpose): Promise<Blob> {
  if (!image || position === middle) return file;
  const canvas = Object.assign(document.createElement('canvas'), sizes[purpose]);
  const scale = Math.max(canvas.width / image.naturalWidth, canvas.height / image.naturalHeight);
  const [width, height] = [image.naturalWidth * scale, image.naturalHeight * scale];
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, (canvas.width - width) * position, (canvas.height - height) * position, width, height);
  return new Promise((resolve) => canvas.toBlob((part) => resolve(part ?? file), file.type, 0.95));
}
