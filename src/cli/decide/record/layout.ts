import { formatRegion } from './regions';

/** The generated parts of a record. */
export const REGION_NAMES = [
  'decision',
  'context',
  'solves',
  'problems',
  'team',
  'provider',
  'alternatives',
  'risks',
  'review',
  'result',
] as const;

export type RecordContents = Readonly<Record<(typeof REGION_NAMES)[number], string>>;

/** Returns a new record. Its headings and prompts are written once, and then belong to the people who edit it. */
export function newRecord(title: string, contents: RecordContents): string {
  const generated = (name: keyof RecordContents) => formatRegion(name, contents[name]);
  const prompt = (text: string) => `_Your text: ${text}_`;
  return `${[
    `# ${title}: should it run on Kubernetes?`,
    'Status: proposed',
    '`cdk8s-data decide --write` replaces the parts between its comments. Write anywhere else: that text is kept.',
    '## Decision',
    generated('decision'),
    '## Context',
    prompt('what the system is for, and where it runs today.'),
    generated('context'),
    '## What is bad today?',
    prompt('the drawbacks of the current place, each with an incident or a figure.'),
    '## What does the move solve?',
    generated('solves'),
    prompt('which of the drawbacks this removes.'),
    '## Which new problems come?',
    generated('problems'),
    '## What changes for the team and its process?',
    generated('team'),
    prompt('who owns the system, what it costs today, and the hours of people.'),
    '## How independent of the provider is it?',
    generated('provider'),
    prompt('how you would leave, and how long that would take.'),
    '## Alternatives',
    generated('alternatives'),
    '## Risks that remain',
    generated('risks'),
    prompt('why each is acceptable, or who removes it.'),
    '## When to look again',
    generated('review'),
    '## Recorded result',
    generated('result'),
  ].join('\n\n')}\n`;
}
