import { useEffect, useState } from 'preact/hooks';
import { execute } from '../../../base/api.ts';
import { locale, t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Form, type FormValues } from '../../../ui/form.tsx';
import { fullTime } from '../../../ui/time.tsx';
import { Query } from '../../components/query.tsx';
import { mutate } from '../../model/mutate.ts';
import { channelManagersQuery, setChannelRoleMutation } from '../channels/operations.generated.ts';
import type { ChannelProps } from '../channels/state.ts';
import { latestRevertQuery, revertChannelActionsMutation, type LogEntry, type Revert } from './operations.generated.ts';
import { RevertPreview } from './preview.tsx';

const relativeTime = new Intl.RelativeTimeFormat(locale);
const periodsInHours = [1, 24, 7 * 24, 30 * 24];
const hoursAgo = (hours: number) => new Date(Date.now() - hours * 3_600_000);

interface RevertDialogProps extends ChannelProps {
  /** An action of the manager. Every period on offer includes it. */
  readonly entry: LogEntry;
  readonly onStarted: (position: string | undefined) => Promise<void>;
  readonly onClose: () => void;
}

export function RevertDialog({
  channel: { id, access },
  change,
  entry: { actor, actorId, createdAt },
  onStarted,
  onClose,
}: RevertDialogProps) {
  const [periods] = useState(() =>
    periodsInHours.map((hours) => ({ hours, start: hoursAgo(hours).toISOString() })).filter(({ start }) => start < createdAt),
  );
  const [since, setSince] = useState(periods[0]?.start ?? createdAt);
  const [includeAdmissions, setIncludeAdmissions] = useState(false);
  const choice = { id, manager: actorId!, since, includeAdmissions };
  const revert = async ({ demote }: FormValues) => {
    // The demotion comes first, so that the manager cannot go on in the meantime.
    if (demote) await change(setChannelRoleMutation, { id, user: actorId!, role: 'MEMBER' });
    const { position } = await mutate(revertChannelActionsMutation, choice);
    onClose();
    await onStarted(position ?? undefined);
  };
  return (
    <Dialog title={actor ? t('channelLog.confirmRevert', { handle: actor.handle }) : t('channelLog.revert')} onClose={onClose}>
      <Query query={channelManagersQuery} variables={{ id }}>
        {({ channel }) => (
          <Form submit={t('channelLog.revert')} isGuarded={false} onSubmit={revert}>
            <p>{t('channelLog.revertHint')}</p>
            <label class="field">
              <span>{t('channelLog.since')}</span>
              <select class="input" name="since" value={since} onChange={(event) => setSince(event.currentTarget.value)}>
                {periods.map(({ hours, start }) => (
                  <option key={hours} value={start}>
                    {hours > 24 ? relativeTime.format(-hours / 24, 'day') : relativeTime.format(-hours, 'hour')}
                  </option>
                ))}
                <option value={createdAt}>{t('channelLog.sinceEntry', { time: fullTime(createdAt) })}</option>
              </select>
            </label>
            {access !== 'OPEN' && (
              <label class="check">
                <input type="checkbox" name="admissions" onChange={(event) => setIncludeAdmissions(event.currentTarget.checked)} />
                {t('channelLog.includeAdmissions')}
              </label>
            )}
            {channel?.members.edges.some(({ node }) => node.id === actorId) && (
              <>
                <label class="check">
                  <input type="checkbox" name="demote" />
                  {t('channels.unmakeManager')}
                </label>
                {access !== 'OPEN' && <p class="removal-note">{t('channelLog.linksRemain')}</p>}
              </>
            )}
            <RevertPreview {...choice} />
          </Form>
        )}
      </Query>
    </Dialog>
  );
}

const pollMs = 2_000;

interface ProgressProps {
  readonly channelId: string;
  readonly revert: Revert;
  readonly onFinished: () => Promise<void>;
}

/** Shows how much was undone, and follows the work that continues in the background. */
export function RevertProgress({ channelId, revert, onFinished }: ProgressProps) {
  const [{ isFinished, reverted, skipped }, setProgress] = useState(revert);
  useEffect(() => {
    if (isFinished) return;
    const poll = async () => {
      const latest = (await execute(latestRevertQuery, { id: channelId })).channel?.latestRevert;
      if (latest?.id === revert.id && !latest.isFinished) setProgress(latest);
      else await onFinished();
    };
    const timer = setInterval(() => void poll().catch(() => undefined), pollMs);
    return () => clearInterval(timer);
  }, []);
  return (
    <div role="status">
      <p>{t('channelLog.revertedCount', { count: reverted })}</p>
      {skipped > 0 && <p>{t('channelLog.skippedCount', { count: skipped })}</p>}
      {!isFinished && <p class="removal-note">{t('channelLog.inProgress')}</p>}
    </div>
  );
}
