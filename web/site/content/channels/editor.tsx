import { useEffect, useId, useMemo, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { FilePicker, useObjectUrl } from '../../instance/media/file-picker.tsx';
import { sendImage } from '../../instance/media/send-image.ts';
import { mutate } from '../../model/mutate.ts';
import { navigate } from '../../navigation/router.ts';
import {
  createChannelMutation,
  updateChannelMutation,
  type Channel,
  type ChannelAccess,
  type ChannelNotifyDefault,
  type ChannelPosting,
  type CreateChannelInput,
} from './operations.generated.ts';
import type { ChannelProps } from './state.ts';
import { accessNames, ChannelImage } from './summary.tsx';
import { formLimits } from '../../../ui/form-limits.ts';

const accessHints: Readonly<Record<ChannelAccess, string>> = {
  OPEN: t('channels.openHint'),
  APPROVAL: t('channels.byApprovalHint'),
  INVITATION: t('channels.byInvitationHint'),
};

export function CreateDialog({ onClose }: { readonly onClose: () => void }) {
  const attempts = useMemo((): CreateChannelInput[] => [], []);
  const create = async (input: CreateChannelInput) => {
    attempts.push(input);
    const { channel } = await mutate(createChannelMutation, input);
    // The server recognizes a retry by the name and access alone, so it may have returned the channel of an attempt with other details.
    const corrections = Object.entries(input).filter(
      ([name, value]) =>
        value !== channel?.[name as keyof Channel] && attempts.some((other) => other[name as keyof CreateChannelInput] !== value),
    );
    if (channel && corrections.length > 0) await mutate(updateChannelMutation, { id: channel.id, ...Object.fromEntries(corrections) });
    navigate(channel ? `/channels/${channel.id}` : '/channels');
  };
  return (
    <Dialog title={t('channels.create')} onClose={onClose}>
      <Editor submit={t('channels.createSubmit')} onSave={create} />
    </Dialog>
  );
}

export function EditDialog({ channel, change, onClose }: ChannelProps & { readonly onClose: () => void }) {
  const [before] = useState(channel);
  // Sending only what changed preserves another manager's edit.
  const save = async (input: CreateChannelInput) => {
    const changed = Object.entries(input).filter(([name, value]) => value !== before[name as keyof Channel]);
    await change(updateChannelMutation, { id: channel.id, ...Object.fromEntries(changed) });
    onClose();
  };
  return (
    <Dialog title={t('channels.edit')} onClose={onClose}>
      <Editor channel={before} submit={t('common.save')} onSave={save} />
    </Dialog>
  );
}

interface EditorProps {
  readonly channel?: Channel;
  readonly submit: string;
  readonly onSave: (input: CreateChannelInput) => Promise<void>;
}

function Editor({ channel, submit, onSave }: EditorProps) {
  /** Undefined keeps the current image, and null removes it. */
  const [file, setFile] = useState<File | null>();
  const [progress, setProgress] = useState<number>();
  const closing = useMemo(() => new AbortController(), []);
  useEffect(() => () => closing.abort(), []);
  const preview = useObjectUrl(file ?? undefined);
  const source = file === undefined ? channel?.picture?.previewUrl : file ? preview : undefined;
  // A retry must name the same upload, or it would count as a new request.
  const uploadIds = useMemo(() => new WeakMap<File, string>(), []);
  const upload = (chosen: File) =>
    sendImage(chosen, { purpose: 'avatar', onProgress: setProgress, signal: closing.signal }).finally(() => setProgress(undefined));
  const save = async ({ name = '', description = '', access = 'OPEN', posting, notifyDefault }: FormValues) => {
    if (file && !uploadIds.has(file)) uploadIds.set(file, await upload(file));
    const picture = file && uploadIds.get(file);
    await onSave({
      name,
      description,
      picture,
      access: access as ChannelAccess,
      posting: (posting ?? 'MEMBERS') as ChannelPosting,
      notifyDefault: notifyDefault as ChannelNotifyDefault,
    });
  };
  return (
    <Form submit={submit} onSubmit={save}>
      <div class="channel-buttons">
        <ChannelImage id={channel?.id ?? ''} source={source} />
        <FilePicker class="button small" label={t('channels.chooseImage')} onFiles={([chosen]) => setFile(chosen)}>
          {t('channels.chooseImage')}
        </FilePicker>
        {source && (
          <button class="button small" type="button" onClick={() => setFile(null)}>
            {t('common.remove')}
          </button>
        )}
      </div>
      <label class="field">
        <span>{t('common.name')}</span>
        <input
          class="input"
          name="name"
          data-length-max={formLimits.nameGraphemesMax}
          dir="auto"
          autocomplete="off"
          required
          defaultValue={channel?.name}
        />
      </label>
      <label class="field">
        <span>{t('channels.description')}</span>
        <textarea
          class="input"
          name="description"
          data-length-max={formLimits.channelDescriptionGraphemesMax}
          dir="auto"
          rows={4}
          defaultValue={channel?.description}
        />
      </label>
      <RuleFields channel={channel} />
      {progress !== undefined && <progress class="progress" aria-label={t('profile.uploading')} value={progress} />}
    </Form>
  );
}

const notifyNames: Readonly<Record<ChannelNotifyDefault, string>> = {
  ON: t('channels.notifyDefaultOn'),
  NEW_MEMBERS: t('channels.notifyDefaultNew'),
  OFF: t('channels.notifyDefaultOff'),
};

/** Until the manager chooses the default for notifications, it follows the rules that they change. */
function RuleFields({ channel }: { readonly channel: Channel | undefined }) {
  const [isPrivate, setPrivate] = useState(channel !== undefined && channel.access !== 'OPEN');
  const [managersPost, setManagersPost] = useState(channel?.posting === 'MANAGERS');
  const [chosen, setChosen] = useState<string>();
  const id = useId();
  const keepsDefault = channel && (isPrivate || managersPost === (channel.posting === 'MANAGERS'));
  const suggested = keepsDefault ? channel.notifyDefault : isPrivate || managersPost ? 'ON' : 'OFF';
  // Only an upgrade or a program sets NEW_MEMBERS.
  const choices = Object.entries(notifyNames).filter(([value]) => value !== 'NEW_MEMBERS' || channel?.notifyDefault === value);
  return (
    <>
      {channel?.access !== 'OPEN' && <AccessField current={channel?.access} onChoose={(access) => setPrivate(access !== 'OPEN')} />}
      <label class="check">
        <input
          type="checkbox"
          name="posting"
          value="MANAGERS"
          defaultChecked={channel?.posting === 'MANAGERS'}
          onChange={(event) => setManagersPost(event.currentTarget.checked)}
        />
        {t('channels.managersPost')}
      </label>
      <div class="field">
        <label for={id}>{t('channels.notifyDefault')}</label>
        <select
          id={id}
          class="input"
          name="notifyDefault"
          aria-describedby={channel && `${id}-hint`}
          value={chosen ?? suggested}
          onChange={(event) => setChosen(event.currentTarget.value)}
        >
          {choices.map(([value, name]) => (
            <option key={value} value={value}>
              {name}
            </option>
          ))}
        </select>
        {channel && <small id={`${id}-hint`}>{t('channels.notifyDefaultHint')}</small>}
      </div>
    </>
  );
}

interface AccessFieldProps {
  readonly current: ChannelAccess | undefined;
  readonly onChoose: (access: ChannelAccess) => void;
}

/** A new channel has no default, because the choice between open and private is permanent. */
function AccessField({ current, onChoose }: AccessFieldProps) {
  const choices = (['OPEN', 'APPROVAL', 'INVITATION'] as const).filter((access) => !current || access !== 'OPEN');
  return (
    <fieldset class="channel-access">
      <legend>{t('channels.access')}</legend>
      {choices.map((access) => (
        <label key={access} class="check">
          <input type="radio" name="access" value={access} required defaultChecked={access === current} onChange={() => onChoose(access)} />
          <span>
            {accessNames[access]} <small>{accessHints[access]}</small>
          </span>
        </label>
      ))}
      <small>{t('channels.accessFixed')}</small>
    </fieldset>
  );
}
