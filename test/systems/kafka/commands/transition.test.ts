import { SOFTWARE } from '../../../../src/catalogue/systems';
import { kafkaTransition } from '../../../../src/systems/kafka/commands/transition';

const software = (text: string) => {
  const [version, stateVersion] = text.split(' ');
  return { version, stateVersion };
};

test('the upgrade rules of Kafka are registered under the name of the system', () => {
  expect(SOFTWARE.get('kafka')?.upgrade).toBe(kafkaTransition);
});

test.each([
  ['a newer patch release', '4.3.0 4.3', '4.3.1 4.3'],
  ['newer binaries with the same metadata', '4.2.0 4.2', '4.3.1 4.2'],
  ['several minor versions at once, within the documented ones', '4.0.0 4.0', '4.4.0 4.0'],
  ['the minor version after the last documented one', '4.4.0 4.4', '4.5.0 4.4'],
  ['the next minor version after an undocumented one', '4.5.0 4.4', '4.6.0 4.4'],
  ['an upgrade from 3.3 with KRaft', '3.3.2 3.3', '4.3.1 3.3'],
  ['newer metadata after the upgrade of the binaries', '4.3.1 4.2', '4.3.1 4.3'],
  ['newer metadata that is still older than the binaries', '4.4.0 4.2', '4.4.0 4.3'],
  ['a downgrade of the binaries to the version of the metadata', '4.3.1 4.2', '4.2.0 4.2'],
  ['an older patch release without a known metadata version', '4.3.1', '4.3.0'],
  ['no change', '4.3.1 4.3', '4.3.1 4.3'],
])('allows %s: %s -> %s', (_, from, to) => {
  expect(kafkaTransition(software(from), software(to))).toEqual([]);
});

test.each([
  [
    'binaries and metadata at once',
    '4.2.0 4.2',
    '4.3.1 4.3',
    'the binaries first',
    "write metadataVersion: '4.2' with the new version",
  ],
  ['a patch release and newer metadata at once', '4.3.0 4.2', '4.3.1 4.3', 'the binaries first', 'later change'],
  [
    'metadata that is newer than the binaries',
    '4.3.1 4.3',
    '4.3.1 4.4',
    'at most the version of the binaries',
    'raise version first',
  ],
  ['older metadata', '4.3.1 4.3', '4.3.1 4.2', '4.3 or later', "write metadataVersion: '4.3'"],
  [
    'binaries that are older than the metadata',
    '4.3.1 4.3',
    '4.2.0 4.3',
    "4.3 or later, because older binaries can't join the cluster",
    'keep version 4.3.1',
  ],
  [
    'older binaries with older metadata',
    '4.3.1 4.3',
    '4.2.0 4.2',
    "4.3 or later, because older binaries can't join the cluster",
    'keep version 4.3.1',
  ],
  ['an older minor version without a known metadata version', '4.3.1', '4.2.0', '4.3 or later', 'keep version 4.3.1'],
  [
    'an upgrade from binaries before 3.3',
    '3.2.3 3.2',
    '4.3.1 3.2',
    '3.3 or later before the step to 4.x',
    'raise it to 3.9 first',
  ],
  [
    'an upgrade with metadata from before 3.3',
    '3.9.1 3.2',
    '4.3.1 3.2',
    'metadata of 3.3 or later before the step to 4.x',
    'raise metadataVersion first',
  ],
  [
    'a skipped minor version after the documented ones',
    '4.4.0 4.3',
    '4.6.0 4.3',
    'one minor version at a time after 4.4',
    'raise it to 4.5 first',
  ],
  [
    'skipped minor versions up to an undocumented one',
    '4.2.0 4.2',
    '4.5.0 4.2',
    'one minor version at a time after 4.4',
    'raise it to 4.4 first',
  ],
  [
    'an upgrade to an undocumented minor version of the next major version',
    '3.9.1 3.9',
    '4.5.0 3.9',
    'one minor version at a time after 4.4',
    'raise it to 4.4 first',
  ],
  ['an upgrade to an unknown major version', '4.3.1 4.3', '5.0.0 4.3', 'a version of 4.x', 'read the upgrade notes'],
  ['a tag that is not a version', '4.3.1 4.3', 'latest 4.3', 'versions such as 4.3.1', 'released versions'],
])('refuses %s: %s -> %s', (_, from, to, expected, change) => {
  const objections = kafkaTransition(software(from), software(to));
  expect(objections).toHaveLength(1);
  expect(objections[0].expected).toContain(expected);
  expect(objections[0].change).toContain(change);
});
