import { t } from '../../../base/texts.ts';
import type { FormValues } from '../../../ui/form.tsx';
import { Query } from '../../components/query.tsx';
import { invitationChannelsQuery } from './operations.generated.ts';

const prefix = 'channel:';

export const enteredChannels = (entered: FormValues): string[] =>
  Object.keys(entered).flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []));

/** Offers those of the viewer's channels that an invitation can include. Guests join the default channels anyway. */
export function ChannelsField() {
  return (
    <Query query={invitationChannelsQuery}>
      {({ channels }) => {
        const offered = channels.edges
          .map(({ node }) => node)
          .filter(
            ({ access, status, viewerIsOwner, isDefault }) => status === 'ACTIVE' && !isDefault && (access === 'OPEN' || viewerIsOwner),
          );
        return (
          offered.length > 0 && (
            <fieldset class="invitation-channels">
              <legend>{t('defaultChannels.guestsJoin')}</legend>
              {offered.map(({ id, name, access }) => (
                <label key={id} class="check">
                  <input type="checkbox" name={prefix + id} />
                  <span>
                    <bdi>{name}</bdi> {access !== 'OPEN' && <small>{t('defaultChannels.guestsRead')}</small>}
                  </span>
                </label>
              ))}
            </fieldset>
          )
        );
      }}
    </Query>
  );
}
