// The expected amounts are calculated here from the prices of whole machines, and not from the library's rates.
import { writeFileSync } from 'fs';
import { inEmptyFolder, itemOf, jsonOf, kafka, postgres, requests, template, textOf } from './command';
import { resource } from '../model/manifests';

inEmptyFolder();

const HOURS = 730;
const GB_OF_ONE_MB_PER_SECOND = (HOURS * 3600) / 1000;
/** Half of an m7i.xlarge, an n4-standard-4 and a D4s_v5 has 2 cores and 8 GiB. */
const MACHINE = { aws: 0.2016 / 2, gcp: 0.1814 / 2, azure: 0.192 / 2 };

/** The managed services run on m5.large, which costs 0.096. */
function withM5(): string[] {
  writeFileSync(
    'm5.yaml',
    JSON.stringify({
      currency: 'USD',
      clouds: {
        aws: {
          date: '2026-07-20',
          rates: { core: 0.048, memory: 0, volume: 0.08, traffic: 0.02 },
          services: {
            MSK: { engines: ['kafka'], freeReplication: true, rates: { core: 0.105 } },
            RDS: { engines: ['postgresql'], rates: { core: 0.0855, volume: 0.115 } },
          },
        },
      },
    }),
  );
  return ['--prices', 'm5.yaml'];
}

describe('Kafka with 10 MB/s, three zones and one group of readers', () => {
  const WRITES = ['--writes', 'events=10MB/s'];

  test('87,600 GB cross zones, which costs 1,752 on AWS, 876 on Google and nothing on Azure', () => {
    const { quantities, cost } = itemOf([kafka()], ...WRITES);
    expect(quantities.traffic).toBeCloseTo(10 * GB_OF_ONE_MB_PER_SECOND * (2 / 3 + 2 + 2 / 3));
    expect(quantities.traffic).toBe(87600);
    expect([cost.aws, cost.gcp, cost.azure].map(({ amounts }) => amounts.traffic)).toEqual([1752, 876, 0]);
  });

  test.each(Object.entries(MACHINE))('the brokers cost as much as three machines on %s', (cloud, price) => {
    const { amounts } = itemOf([kafka()], ...WRITES).cost[cloud];
    expect(amounts.cores + amounts.memory).toBeCloseTo(3 * price * HOURS);
  });

  test('MSK saves the traffic of the copies, and is cheaper', () => {
    const { total, managed } = itemOf([kafka()], ...WRITES).cost.aws;
    expect(Math.round(total)).toBe(221 + 1752);
    expect(managed.total).toBeCloseTo(6 * 0.105 * HOURS + ((10 * GB_OF_ONE_MB_PER_SECOND * 4) / 3) * 0.02);
    expect(textOf([kafka()], ...WRITES)).toContain(
      'events on aws: running it yourself saves nothing: Amazon MSK with 3 instances costs 812 USD a month less',
    );
  });

  test('without the writes it names the rate at which both cost the same: 2.4 MB/s on the machines of MSK', () => {
    const rate = itemOf([kafka()], ...withM5()).cost.aws.managed.cheaperAboveMegabytesPerSecond;
    expect(rate).toBeCloseTo(((6 * 0.105 - 3 * 0.096) * HOURS) / (2 * GB_OF_ONE_MB_PER_SECOND * 0.02));
    expect(textOf([kafka()], ...withM5())).toContain('above 2.4 MB/s of writes it saves nothing');
    const { total, managed } = itemOf([kafka()], ...withM5(), '--writes', `events=${rate}MB/s`).cost.aws;
    expect(managed.total).toBeCloseTo(total);
  });

  test('reading from the nearest replica saves the share of the readers', () => {
    const [first] = jsonOf([kafka()], ...WRITES).savings;
    expect(first).toMatchObject({ cloud: 'aws', names: ['events'], change: expect.stringContaining('client.rack') });
    expect(first.amount).toBeCloseTo(1752 / 5);
    expect(itemOf([kafka()], ...WRITES, '--reads', 'events=0').cost.aws.amounts.traffic).toBeCloseTo(
      1752 - first.amount,
    );
  });
});

describe('a database with 2 cores, 8 GiB and 100 GB', () => {
  test('three instances cost 234 on the machines of RDS, and RDS with a standby 273', () => {
    const { total, managed } = itemOf([postgres()], ...withM5()).cost.aws;
    expect(total).toBeCloseTo(3 * (0.096 * HOURS + 100 * 0.08));
    expect(managed.total).toBeCloseTo(2 * (0.171 * HOURS + 100 * 0.115));
    expect([total, managed.total].map(Math.round)).toEqual([234, 273]);
  });

  test('with the list prices it saves little in each cloud', () => {
    const { aws, gcp, azure } = itemOf([postgres()]).cost;
    expect(aws.total).toBeCloseTo(3 * (MACHINE.aws * HOURS + 100 * 0.08));
    expect(aws.managed.total).toBeCloseTo(2 * (0.171 * HOURS + 100 * 0.115));
    expect(gcp.managed.total).toBeCloseTo(2 * ((2 * 0.0413 + 8 * 0.007) * HOURS + 100 * 0.17));
    expect(azure.managed.total).toBeCloseTo(2 * (0.203 * HOURS + 100 * 0.138));
    expect([aws, gcp, azure].map(({ managed }) => managed.verdict)).toEqual(Array(3).fill('saves-little'));
    expect(textOf([postgres()])).toContain(
      'db on aws: running it yourself saves little, 27.91 USD a month (10%) against Amazon RDS with 2 instances',
    );
  });
});

test.each([
  ['aws', 'g6.xlarge', 1, 4, 16, 0.8048],
  ['aws', 'p4de.24xlarge', 8, 96, 1152, 27.44705],
  ['aws', 'p5.48xlarge', 8, 192, 2048, 55.04],
  ['gcp', 'g2-standard-4', 1, 4, 16, 0.70683],
  ['gcp', 'a2-ultragpu-1g', 1, 12, 170, 5.0688],
  ['gcp', 'a3-highgpu-8g', 8, 208, 1872, 88.49],
  ['azure', 'Standard_NC24ads_A100_v4', 1, 24, 220, 3.673],
  ['azure', 'Standard_NC40ads_H100_v5', 1, 40, 320, 6.98],
])(
  'on %s an hour of a job that fills a %s costs as much as that machine',
  (cloud, machine, gpus, cores, gibibytes, price) => {
    const pod = template(requests(cores, `${gibibytes}Gi`, { 'nvidia.com/gpu': gpus }), {
      nodeSelector: { 'node.kubernetes.io/instance-type': machine },
    });
    const { period, cost } = itemOf([resource('batch/v1/Job', 'train', { template: pod })]);
    expect([period, cost[cloud].complete]).toEqual(['hour', true]);
    expect(cost[cloud].total).toBeCloseTo(price, 2);
  },
);

test.each([
  ['aws', 0.1632],
  ['gcp', 0.154],
  ['azure', 0.154],
])('on %s the saving of Arm nodes is what the changed manifests save', (cloud, price) => {
  const [{ amount }] = jsonOf([postgres()], '--on', cloud).savings;
  expect(amount).toBeCloseTo(3 * (MACHINE[cloud as 'aws'] - price / 2) * HOURS);
  const before = itemOf([postgres()]).cost[cloud].total;
  const after = jsonOf([postgres({ affinity: { nodeSelector: { 'kubernetes.io/arch': 'arm64' } } })], '--on', cloud);
  expect(before - after.month[cloud].total).toBeCloseTo(amount);
  expect(after.savings).toEqual([]);
});
