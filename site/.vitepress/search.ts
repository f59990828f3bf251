// Tunes the local search for whole questions. The build indexes with these options, and the browser queries with them.
import { stemmer } from 'stemmer';
import type { DefaultTheme } from 'vitepress';

const STOP_WORDS = new Set(
  `a about after all am an and any are as at be been by can could did do does for from get had has have how i if in into
   is it its make many me much my need needed of on or our s should so some t than that the their them then there these they
   this to too us use using want was way we were what when where which who why will with would you your`.split(/\s+/),
);

/** Each line has words that the search treats as one. */
const SYNONYMS = [
  'postgresql postgres pg',
  'cloudnativepg cnpg',
  'kubernetes k8s',
  'argocd argo',
  'database db',
  'certificate cert',
  'configuration config',
  'volume disk',
  'delete remove',
  'resize expand enlarge grow increase bigger larger',
  'upgrade update newer',
  'restore recover undo',
  'external outside expose',
  'schedule cron night nightly daily',
  'status health healthy',
  'application app',
  'uninstall rid',
  'drain maintenance',
  'expire expiry expiration',
  'pool pooler',
  'license licence',
  'lost lose loss gone',
].map((line) => line.split(' ').map(stemmer));

const CANONICAL_STEMS = new Map(SYNONYMS.flatMap((stems) => stems.map((stem) => [stem, stems[0]])));

/** The pages that rank below the manual, by a part of their address. The pages with the lowest weights repeat most words of the others. */
const PAGE_WEIGHTS: Readonly<Record<string, number>> = {
  '/reference/proof': 0.15,
  '/reference/api/': 0.25,
  '/reference/what-charts-survive.': 0.3,
  '/reference/who-does-what.': 0.4,
  '/reference/changes.': 0.5,
  '/reference/decide.': 0.5,
  '/reference/identity.': 0.5,
  '/reference/images.': 0.5,
  '/reference/kafka-alerts.': 0.5,
  '/reference/operator-fields.': 0.5,
};

/** The position before each word of an identifier but the first, as in `recoveryPoint`. */
const INNER_WORD = /(?<=[a-z\d])(?=[A-Z][a-z])/;

/** Such as `KafkaOfflinePartitions`. */
const ALERT_NAME = /^(?:[A-Z][a-z\d]+){2,}$/;

/** Names that are also written as one word, and verbs that are one word as a noun. */
const COMPOUNDS = /\b(argo[ -]cd|back[ -]up|set[ -]up|fail[ -]over|switch[ -]over|roll[ -]back|roll[ -]out)\b/gi;

/** Splits a text into words. Indexed text has the entities of HTML. */
function tokenize(text: string): string[] {
  const plain = text.replace(/&#?\w+;/g, ' ').replace(COMPOUNDS, (compound) => compound.replace(/[ -]/, ''));
  return plain.match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** Returns the term for a word, or none for a stop word. */
function toTerms(word: string): string[] {
  const lowerCase = word.toLowerCase();
  if (STOP_WORDS.has(lowerCase)) return [];
  const stem = stemmer(lowerCase);
  return [CANONICAL_STEMS.get(stem) ?? stem];
}

/** An identifier is found by its name, and by each of its words. */
function toIndexedTerms(word: string): string[] {
  return [...new Set([word, ...word.split(INNER_WORD)])].flatMap(toTerms);
}

/** The heading of a section, and the headings above it. */
type Headings = { readonly title: string; readonly titles: string[] };

function weighPage(address: string): number {
  return Object.entries(PAGE_WEIGHTS).find(([part]) => address.includes(part))?.[1] ?? 1;
}

/** The top of a page is the best start for its subject. The runbook of an alert and a list of limits or fields name many subjects in passing. */
function weighSection({ title, titles }: Headings): number {
  if (titles.length === 0) return 1.2;
  if (ALERT_NAME.test(title)) return 0.6;
  if (title === 'Limits' || title === 'JSON output') return 0.8;
  return 1;
}

/** The sections of props are below the page, its group of types, and their type. */
function isProp(address: string, { titles }: Headings): boolean {
  return address.includes('/reference/api/') && titles.length === 3;
}

/**
 * A prop is the best hit for its name, unless that is an everyday word. Then it needs the word "default". The name of a
 * system chooses among props of the same name.
 */
function weighProp(term: string, { title, titles: [page] }: Headings): number {
  const [name, ...wordsOfName] = toIndexedTerms(title);
  if (term === name) return INNER_WORD.test(title) ? 3 : 0.5;
  if (term === 'default') return 12;
  return tokenize(page).flatMap(toTerms).includes(term) && !wordsOfName.includes(term) ? 0.7 : 0.2;
}

function weigh(address: string, term: string, headings: Headings): number {
  return isProp(address, headings) ? weighProp(term, headings) : weighPage(address) * weighSection(headings);
}

export const MINI_SEARCH: NonNullable<DefaultTheme.LocalSearchOptions['miniSearch']> = {
  options: { tokenize, processTerm: toIndexedTerms },
  searchOptions: {
    processTerm: toTerms,
    boost: { title: 2.5, titles: 1.5, text: 1 },
    boostDocument: (address, term, headings) => weigh(address, term, headings as Headings),
    // Only the last word may be incomplete, and only a long one misspelled.
    prefix: (term, position, terms) => position === terms.length - 1 && term.length > 2,
    fuzzy: (term) => (term.length > 5 ? 1 : false),
    weights: { prefix: 0.1, fuzzy: 0.1 },
  },
};
