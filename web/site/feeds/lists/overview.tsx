import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Query } from '../../components/query.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { navigate } from '../../navigation/router.ts';
import { NewList } from './editing.tsx';
import { TagButton } from '../../graph/followed-tags/follow-tag.tsx';
import { listsAndTagsQuery } from './operations.generated.ts';

/** The viewer's lists and followed hashtags. */
export function ListsOverview() {
  return (
    <>
      <PageHeader title={t('lists.title')} hasBack />
      <Query query={listsAndTagsQuery}>
        {({ lists, followedTags }) => (
          <>
            <section class="list-section">
              <p>{t('lists.intro')}</p>
              <ul class="list-rows">
                {lists.map(({ id, title, memberCount }) => (
                  <li key={id}>
                    <a href={siteUrl(`/lists/${id}`)}>
                      <Icon name="list" />
                      <bdi>{title}</bdi>
                      <small>{t('lists.memberCount', { count: memberCount })}</small>
                    </a>
                  </li>
                ))}
              </ul>
              <NewList onCreated={(id) => navigate(`/lists/${id}`)} />
            </section>
            <section class="list-section">
              <h2>{t('lists.hashtags')}</h2>
              <p>{t('lists.hashtagsHint')}</p>
              <ul class="list-rows">
                {followedTags.map((tag) => (
                  <li key={tag}>
                    <a href={siteUrl(`/tags/${encodeURIComponent(tag)}`)}>
                      <Icon name="hash" />
                      <bdi>{tag}</bdi>
                    </a>
                    <TagButton tag={tag} isOn />
                  </li>
                ))}
              </ul>
            </section>
          </>
        )}
      </Query>
    </>
  );
}
