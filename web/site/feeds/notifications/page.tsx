import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { ask } from '../../../base/api.ts';
import type { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Flying } from '../../../ui/spinner.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { say } from '../../../ui/toast.tsx';
import type { News } from './fold.ts';
import { createNews } from './list.ts';
import type { Tab } from './list.ts';
import { gaps, isWritten, markRead } from './live.ts';
import { Head } from '../../components/head.tsx';
import { PagedList } from '../../components/paged-list.tsx';
import { useKept } from '../../navigation/use-view-cache.ts';
import { RequestsLink } from '../../graph/follow-requests/requests.tsx';
import { ModerationNotices } from '../../moderation/account-status/notices.tsx';
import { change, changedAt, choices, loadChoices } from '../../graph/filters/preferences.ts';
import { Peace } from '../../graph/filters/settings.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { Empty } from '../../components/empty.tsx';
import './page.css';
import { NewsRow } from './row.tsx';
import { changePrivacyMutation } from '../../identity/privacy/operations.generated.ts';
import { readMarkerQuery } from './operations.generated.ts';

const tabs = { ALL: t('All::notifications'), MENTIONS: t('Mentions'), STRANGERS: t('Strangers') };

const whatComes = {
  ALL: t('Who follows you, answers or likes what you write stands here.'),
  MENTIONS: t('What people write to you stands here.'),
  STRANGERS: t('What comes from people you do not follow waits silently in a tab of its own. They are not told.'),
};

/** From so many strangers with something new to say, the page offers to keep them apart. */
const crowd = 3;

/** Going back finds it as it was left. New is what was unread when it began. */
function beginVisit() {
  const since = signal<string | null | undefined>(undefined);
  void Promise.all([ask(readMarkerQuery), loadChoices()]).then(
    ([opening]) => (since.value = opening.since),
    // The list says what is wrong, and tries again.
    () => (since.value = null),
  );
  return since;
}

export function Notifications() {
  const since = useKept('notifications', beginVisit);
  const [chosen, choose] = useHistoryState<Tab>('tab', 'ALL');
  const [isChoosing, setChoosing] = useState(false);
  const offered: Tab[] = choices.value?.privacy.strangersApart ? ['ALL', 'MENTIONS', 'STRANGERS'] : ['ALL', 'MENTIONS'];
  const tab = offered.includes(chosen) ? chosen : 'ALL';
  return (
    <>
      <Head title={t('Notifications')}>
        <button class="button small news-peace" type="button" onClick={() => setChoosing(true)}>
          <Icon name="mute" />
          {t('Too much?')}
        </button>
      </Head>
      <div class="tabs" role="group" aria-label={t('Notifications')}>
        {offered.map((name) => (
          <button key={name} type="button" aria-pressed={tab === name} onClick={() => choose(name)}>
            {tabs[name]}
          </button>
        ))}
      </div>
      <RequestsLink />
      {tab === 'ALL' && <ModerationNotices />}
      {since.value === undefined ? (
        <div class="list-end">
          <Flying />
        </div>
      ) : (
        <Lines key={tab} tab={tab} since={since.value} />
      )}
      {isChoosing && (
        <Dialog title={t('Peace and quiet')} onClose={() => setChoosing(false)}>
          <Peace />
        </Dialog>
      )}
    </>
  );
}

function Lines({ tab, since }: { readonly tab: Tab; readonly since: string | null }) {
  const list = useKept(`news ${tab} ${changedAt.value} ${gaps.value}`, () => createNews(tab, since));
  const newest = list.newest.value;
  // There is one mark for all, and the other tabs leave some out.
  useEffect(() => (tab === 'ALL' ? markRead(newest) : undefined), [newest]);
  const show = (news: News) => (
    <div key={news.id} class={news.isNew && tab !== 'STRANGERS' ? 'news-line new' : 'news-line'}>
      {news.isNew && tab !== 'STRANGERS' && <span class="unseen">{t('New::notification')}</span>}
      {isWritten(news) ? news.post && <PostRow id={news.post.id} /> : <NewsRow news={news} />}
    </div>
  );
  return (
    <>
      {choices.value?.privacy.strangersApart === false && <Offer lines={list.pages.value[0] ?? []} />}
      <PagedList
        label={t('Notifications')}
        list={list}
        keyOf={({ id }) => `${tab} ${id}`}
        show={show}
        empty={<Empty title={t('Nothing yet')} text={whatComes[tab]} />}
      />
    </>
  );
}

/** Who is set upon should not have to search the settings. */
function Offer({ lines }: { readonly lines: readonly News[] }) {
  const strangers = new Set(lines.flatMap((news) => (news.isNew && isWritten(news) && !news.actor.viewerFollows ? news.actor.id : [])));
  if (strangers.size < crowd) return null;
  const keepApart = async () => {
    await change(changePrivacyMutation, { strangersApart: true });
    document.querySelector<HTMLElement>('.news-peace')?.focus();
    say(whatComes.STRANGERS);
  };
  return (
    <div class="news-offer">
      <p>{t('Several people whom you do not follow are writing to you. You do not have to read it.')}</p>
      <button class="button main" type="button" onClick={() => void keepApart().catch(({ message }: ApiError) => say(message))}>
        {t('Keep strangers apart')}
      </button>
    </div>
  );
}
