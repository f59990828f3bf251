import { compareManifests } from '../../../../src/cli/check/compare';
import { events } from '../events';
import { released } from '../released';

const hintsFor = (previous: any[], next: any[]) =>
  JSON.stringify(compareManifests(previous, next).filter(({ rule }) => rule === 'change/task'));

test('a new setup Job needs no deletion by hand, because the previous one has deleted the finished Jobs', () => {
  const hints = hintsFor(events(), events({ topics: { orders: { partitions: 24 } } }));
  expect(hints).toContain('it runs with its new name');
  expect(hints).not.toContain('delete it first');
});

test('after a Job of an earlier release, a finished Job may be in the way', () => {
  const previous = released('quickstart');
  const next = previous.map((object) =>
    object.kind === 'Job'
      ? { ...object, metadata: { ...object.metadata, name: `${object.metadata.name.slice(0, -10)}0123456789` } }
      : object,
  );
  expect(hintsFor(previous, next)).toContain('delete it first');
});
