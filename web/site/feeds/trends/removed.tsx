import { useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { Query } from '../../components/query.tsx';
import { postPath } from '../../model/posts.ts';
import { removedTrendsQuery } from './operations.generated.ts';
import type { Trends } from './trends.ts';

/** Lets staff review and restore removed entries. */
export function RemovedTrends({ trends }: { readonly trends: Trends }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <div class="list-end">
        <button class="button" type="button" onClick={() => setOpen(true)}>
          {t('trends.showRemoved')}
        </button>
      </div>
      {isOpen && (
        <Dialog title={t('trends.removed')} onClose={() => setOpen(false)}>
          <RemovedList trends={trends} />
        </Dialog>
      )}
    </>
  );
}

function RemovedList({ trends }: { readonly trends: Trends }) {
  return (
    <Query query={removedTrendsQuery}>
      {({ removedTrends }, reload) => (
        <div>
          {removedTrends.length === 0 && <p>{t('trends.noneRemoved')}</p>}
          {removedTrends.map(({ tag, post }) => (
            <div key={tag ?? post?.id} class="trend">
              <a href={siteUrl(post ? postPath(post) : `/tags/${encodeURIComponent(tag!)}`)}>
                <b>
                  <bdi>{post ? `@${post.author.handle}` : `#${tag}`}</bdi>
                </b>
                {post && <small dir="auto">{post.text}</small>}
              </a>
              <button
                class="button small"
                type="button"
                onClick={() => void trends.setRemoved(post ? { postId: post.id } : { tag }, false).then(reload)}
              >
                {t('trends.restore')}
              </button>
            </div>
          ))}
        </div>
      )}
    </Query>
  );
}
