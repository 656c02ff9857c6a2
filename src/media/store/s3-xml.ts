import { DomUtils, parseDocument } from 'htmlparser2';

/** A document or one of its elements. */
export type XmlNode = Pick<ReturnType<typeof parseDocument>, 'children'>;

export const parseXml = (xml: string): XmlNode => parseDocument(xml, { xmlMode: true });

/** The descendants that have one of these names, in document order. */
export function findElements({ children }: XmlNode, ...names: readonly string[]): (XmlNode & { readonly name: string })[] {
  return DomUtils.findAll(({ name }) => names.includes(name), children);
}

/** The text of the first descendant with this name. An empty element counts as missing. */
export function elementText(name: string, { children }: XmlNode): string | undefined {
  return DomUtils.textContent(DomUtils.getElementsByTagName(name, children, true, 1)) || undefined;
}
