/** Markup that is safe to put into a page. */
export class Html {
  /** The caller guarantees that the markup contains no text from manifests, unless it is escaped. */
  public constructor(public readonly markup: string) {}
}

/** Strings are text. `false` and `undefined` are omitted, so that a part can be conditional. */
type Content = Html | string | number | false | undefined | readonly Content[];

/**
 * A tag for templates of markup. It escapes the strings in the placeholders, which must be in text or in attributes
 * with double quotes.
 */
export function html(parts: TemplateStringsArray, ...contents: Content[]): Html {
  return new Html(parts.map((part, i) => part.replace(/\n\s*/g, '\n') + toMarkup(contents[i])).join(''));
}

/** Returns a script element with data for the page's script. `<` is escaped, because it could end the element. */
export function jsonElement(data: unknown): Html {
  return new Html(`<script type="application/json">${JSON.stringify(data).replace(/</g, '\\u003c')}</script>`);
}

/** Control characters, and characters that reverse the direction of the following text. */
const INVISIBLE = /[^\P{Cc}\t\n\r]|[\u202a-\u202e\u2066-\u2069]/gu;

function toMarkup(content: Content): string {
  if (content === undefined || content === false) return '';
  if (content instanceof Html) return content.markup;
  if (typeof content === 'object') return content.map(toMarkup).join('');
  return String(content)
    .replace(INVISIBLE, '\ufffd')
    .replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}
