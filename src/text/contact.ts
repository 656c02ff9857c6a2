/** Where the contact of a site leads, if it is just an e-mail address. */
export const mailtoOf = (contact: string): string | undefined =>
  /^[\w.+-]+@[\w-]+(?:\.[\w-]+)+$/.test(contact) ? `mailto:${contact}` : undefined;
