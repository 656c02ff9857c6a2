import { site } from '../../../base/site.ts';
import { rich, t } from '../../../base/texts.ts';
import { copyToClipboard } from '../../components/clipboard.ts';
import './registration.css';

export function ShareButtons({ url }: { readonly url: string }) {
  // Closing the share sheet rejects the promise.
  const share = () => void navigator.share({ title: site.name, url }).catch(() => undefined);
  return (
    <>
      <button class="button main small" type="button" onClick={() => void copyToClipboard(url)}>
        {t('common.copyLink')}
      </button>
      {'share' in navigator && (
        <button class="button small" type="button" onClick={share}>
          {t('invitations.share')}
        </button>
      )}
    </>
  );
}

/** Warns about a link that nobody else can open. */
export function LocalLinkNote({ url }: { readonly url: string }) {
  if (!/^(?:(?:.+\.)?localhost|127\.[\d.]+|0\.0\.0\.0|\[::1\])$/.test(new URL(url).hostname)) return null;
  const command = 'npm start -- --host 0.0.0.0 --public-url http://192.168.1.20:8080';
  return (
    <div class="registration-note">
      <p>
        {rich('invitations.localOnly', {
          option: (
            <bdi class="command" dir="ltr">
              --public-url
            </bdi>
          ),
        })}
      </p>
      <p>{t('invitations.localNetwork')}</p>
      <samp dir="ltr">
        {command.split(/( )/).map((word, index) =>
          word === ' ' ? (
            word
          ) : (
            <span class="command" key={index}>
              {word}
            </span>
          ),
        )}
      </samp>
    </div>
  );
}
