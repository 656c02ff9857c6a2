import type { DomainEvent } from '../../../events/event-types.ts';
import { uploadsAmong, type Image } from '../../model/values/image.ts';

/** The uploads that an event attaches to a post, a direct message or a profile. */
export const imagesInEvent = (event: DomainEvent): readonly Image[] => uploadsAmong(attachedImages(event));

function attachedImages(event: DomainEvent): readonly Image[] {
  if (event.type === 'PostCreated' || event.type === 'PostEdited' || event.type === 'PostScheduled') return event.details?.media ?? [];
  if (event.type === 'LinkPreviewAttached') return event.preview.image ? [event.preview.image] : [];
  if (event.type === 'SiteLogoChanged') return event.logo ? [event.logo] : [];
  if (event.type === 'SiteCoverChanged') return event.cover ? [event.cover] : [];
  if (event.type === 'MessageSent') return event.media ?? [];
  return event.type === 'ProfileChanged' ? [event.avatar, event.header].flatMap((image) => image ?? []) : [];
}
