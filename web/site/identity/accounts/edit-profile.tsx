import { useEffect, useMemo, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Avatar } from '../../../ui/avatar.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { mutate } from '../../model/mutate.ts';
import { sendImage } from '../../instance/media/send-image.ts';
import { changeViewer } from '../../model/viewer.ts';
import { FilePicker, useObjectUrl } from '../../instance/media/file-picker.tsx';
import { UserAvatar, ProfileHeader } from '../../components/user-avatar.tsx';
import type { Profile } from '../../model/fragments.generated.ts';
import { FieldsEditor } from './fields-editor.tsx';
import { updateProfileMutation } from './operations.generated.ts';
import { formLimits } from '../../../ui/form-limits.ts';
import './edit-profile.css';

/** The sizes that the server stores, in pixels. */
const sizes = { header: { width: 1500, height: 500 }, avatar: { width: 400, height: 400 } } as const;
const labels = {
  header: {
    chosen: t('profile.newHeader'),
    choose: t('profile.chooseHeader'),
    remove: t('profile.removeHeader'),
    move: t('profile.moveHeader'),
    failed: t('profile.headerFailed'),
  },
  avatar: {
    chosen: t('profile.newAvatar'),
    choose: t('profile.chooseAvatar'),
    remove: t('profile.removeAvatar'),
    move: t('profile.moveAvatar'),
    failed: t('profile.avatarFailed'),
  },
};
const center = 0.5;
const purposes = ['header', 'avatar'] as const;
type Purpose = (typeof purposes)[number];

interface ChosenImage {
  readonly file: File;
  /** The crop position, from 0 (top or left) to 1 (bottom or right). */
  readonly position: number;
  /** Set once the preview has loaded. */
  readonly image?: HTMLImageElement;
}

export function EditProfile({ profile, onClose }: { readonly profile: Profile; readonly onClose: () => void }) {
  /** Undefined keeps the current image, and null removes it. */
  const [changes, setChanges] = useState<Partial<Record<Purpose, ChosenImage | null>>>({});
  // These stay undefined until they are edited, so that saving does not undo a change from another tab.
  const [fields, setFields] = useState<Profile['fields']>();
  const [bot, setBot] = useState<boolean>();
  const [progress, setProgress] = useState<number>();
  const closing = useMemo(() => new AbortController(), []);
  useEffect(() => () => closing.abort(), []);
  const change = (purpose: Purpose) => (to: ChosenImage | null) => setChanges((all) => ({ ...all, [purpose]: to }));

  const uploadImage = async (purpose: Purpose) => {
    const chosen = changes[purpose];
    if (!chosen) return chosen;
    try {
      const cropped = await crop(chosen, purpose);
      return await sendImage(cropped, { purpose, onProgress: setProgress, signal: closing.signal });
    } catch (cause) {
      throw new Error(`${labels[purpose].failed} ${(cause as Error).message}`, { cause });
    } finally {
      setProgress(undefined);
    }
  };
  const save = async ({ name, bio }: FormValues) => {
    const input = { name, bio, fields, bot, avatar: await uploadImage('avatar'), header: await uploadImage('header') };
    const { user } = await mutate(updateProfileMutation, input);
    changeViewer(user);
    onClose();
  };
  return (
    <Dialog title={t('profile.edit')} onClose={onClose}>
      <Form submit={t('common.save')} onSubmit={save}>
        <div>
          {purposes.map((purpose) => (
            <ImageField key={purpose} purpose={purpose} profile={profile} chosen={changes[purpose]} onChange={change(purpose)} />
          ))}
          {purposes.map((purpose) => (
            <Position key={purpose} purpose={purpose} chosen={changes[purpose]} onChange={change(purpose)} />
          ))}
        </div>
        <label class="field">
          <span>{t('profile.displayName')}</span>
          <input class="input" name="name" data-length-max={formLimits.nameGraphemesMax} dir="auto" defaultValue={profile.name} />
        </label>
        <label class="field">
          <span>{t('profile.bio')}</span>
          <textarea class="input" name="bio" data-length-max={formLimits.bioGraphemesMax} dir="auto" rows={3} defaultValue={profile.bio} />
        </label>
        <FieldsEditor fields={fields ?? profile.fields ?? []} onChange={setFields} />
        <label class="check">
          <input type="checkbox" checked={bot ?? profile.bot} onChange={(event) => setBot(event.currentTarget.checked)} />
          {t('profileFields.isBot')}
        </label>
        {progress !== undefined && <progress class="progress" aria-label={t('profile.uploading')} value={progress} />}
      </Form>
    </Dialog>
  );
}

interface FieldProps {
  readonly purpose: Purpose;
  readonly chosen: ChosenImage | null | undefined;
  readonly onChange: (chosen: ChosenImage | null) => void;
}

/** Previews the image as it will be cropped. */
function ImageField({ purpose, profile, chosen, onChange }: FieldProps & { readonly profile: Profile }) {
  const { handle, header } = profile;
  const url = useObjectUrl(chosen?.file);
  const isUnchanged = chosen === undefined;
  const Shown = isUnchanged ? UserAvatar : Avatar;
  return (
    <div class={`image-field for-${purpose}`}>
      {purpose === 'header' ? <ProfileHeader handle={handle} header={isUnchanged ? header : null} /> : <Shown handle={handle} size="l" />}
      {chosen && url && (
        <img
          class="image-preview"
          src={url}
          alt={labels[purpose].chosen}
          style={{ objectPosition: `${chosen.position * 100}% ${chosen.position * 100}%` }}
          onLoad={(event) => onChange({ ...chosen, image: event.currentTarget })}
        />
      )}
      <span>
        <FilePicker class="image-overlay" label={labels[purpose].choose} onFiles={([file]) => onChange({ file: file!, position: center })}>
          <Icon name="camera" />
        </FilePicker>
        {(isUnchanged ? profile[purpose] : chosen) && (
          <button
            class="image-overlay"
            type="button"
            aria-label={labels[purpose].remove}
            title={labels[purpose].remove}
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
    <label class="image-position">
      {labels[purpose].move}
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

/** The server crops to the center, so any other position is cropped in the browser. */
async function crop({ file, position, image }: ChosenImage, purpose: Purpose): Promise<Blob> {
  if (!image || position === center) return file;
  const canvas = Object.assign(document.createElement('canvas'), sizes[purpose]);
  const scale = Math.max(canvas.width / image.naturalWidth, canvas.height / image.naturalHeight);
  const [width, height] = [image.naturalWidth * scale, image.naturalHeight * scale];
  const context = canvas.getContext('2d')!;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, (canvas.width - width) * position, (canvas.height - height) * position, width, height);
  return new Promise((resolve) => canvas.toBlob((cropped) => resolve(cropped ?? file), file.type, 0.95));
}
