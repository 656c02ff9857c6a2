/** Returns a mailto URL if the site's contact details are just an email address. */
export const mailtoOf = (contact: string): string | undefined =>
  /^[\w.+-]+@[\w-]+(?:\.[\w-]+)+$/.test(contact) ? `mailto:${contact}` : undefined;
