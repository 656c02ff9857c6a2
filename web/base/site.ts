import { signal } from '@preact/signals';

const said = (selector: string) => document.querySelector<HTMLMetaElement>(`meta[${selector}]`)?.content;

/** The gateway writes both into each page, so that no request is needed, and no other name shows first. */
export const identity = signal({ name: said('property="og:site_name"') ?? 'Starling', description: said('name="site-description"') ?? '' });

export const site = {
  get name(): string {
    return identity.value.name;
  },
};
