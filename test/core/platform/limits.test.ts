import { App, Chart, Size } from 'cdk8s';
import { Cpu, Deployment } from 'cdk8s-plus-27';
import {
  BatchJob,
  ContainerLimits,
  DataStorage,
  Platform,
  SparkApplication,
  SparkVersion,
  ValkeyCluster,
  ValkeyClusterProps,
  ValkeyVersion,
} from '../../../src';

function chartOn(platform: Platform): Chart {
  const chart = new Chart(new App(), 'data', { namespace: 'data' });
  platform.applyTo(chart);
  return chart;
}

function valkeyResources(containerLimits: ContainerLimits, props: Partial<ValkeyClusterProps>): Record<string, any> {
  const chart = chartOn(Platform.onPrem({ containerLimits }));
  new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3, ...props });
  const { containers } = chart.toJson().find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  return Object.fromEntries(containers.map(({ name, resources }: any) => [name, resources]));
}

afterEach(() => jest.restoreAllMocks());

test('a container that requests more CPU than the limit gets its request as the limit', () => {
  const { server, proxy } = valkeyResources(
    { cpu: Cpu.millis(500) },
    { resources: { cpu: { request: Cpu.units(2) } } },
  );
  expect([server.limits.cpu, proxy.limits.cpu, proxy.requests.cpu]).toEqual(['2', '500m', '100m']);
});

test('a declared CPU limit stays', () => {
  expect(valkeyResources({}, { resources: { cpu: { limit: Cpu.millis(300) } } }).server.limits.cpu).toBe('300m');
});

test('the limit of the main container covers an ephemeral data volume', () => {
  const { server, proxy } = valkeyResources(
    { ephemeralStorage: Size.mebibytes(512) },
    { storage: DataStorage.ephemeral(Size.gibibytes(4)) },
  );
  expect([server.requests, server.limits, proxy.limits].map((quantities) => quantities['ephemeral-storage'])).toEqual([
    '512Mi',
    '4609Mi', // with the copy of the settings
    '512Mi',
  ]);
});

test.each([
  [{ cpu: Cpu.millis(50) }, 'Platform.onPrem: containerLimits.cpu: got 50m, expected 100m or more'],
  [
    { ephemeralStorage: Size.mebibytes(1) },
    'Platform.onPrem: containerLimits.ephemeralStorage: got 1 MiB, expected 64 MiB or more',
  ],
  [true, 'containerLimits'],
])('limits with which no pod would work are refused: %j', (containerLimits, error) => {
  expect(() => Platform.onPrem({ containerLimits: containerLimits as ContainerLimits })).toThrow(error);
});

test.each([
  [undefined, 1],
  [{ limit: Size.gibibytes(20) }, 0],
])('executors with the ephemeral storage %j get %d warnings', (ephemeralStorage, warnings) => {
  const written = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  const application = SparkApplication.python({
    version: SparkVersion.V4_3_0,
    image: 'report:1',
    file: 'local:///report.py',
    executorResources: { ephemeralStorage },
  });
  new BatchJob(chartOn(Platform.onPrem({ containerLimits: {} })), 'report', { run: 'r1', application, executors: 1 });
  expect(
    written.mock.calls.filter(([text]) =>
      String(text).includes('executorResources: the platform limits the disk to 1 GiB'),
    ),
  ).toHaveLength(warnings);
});

test.each([
  [undefined, undefined],
  [{ limit: Size.gibibytes(5) }, '1Gi'],
])(
  'the bundle of authorities in an application with the ephemeral storage %j has the limit %s',
  (ephemeralStorage, limit) => {
    const chart = chartOn(Platform.openShift({ containerLimits: {} }));
    const web = new Deployment(chart, 'web', { containers: [{ image: 'web:1', resources: { ephemeralStorage } }] });
    new ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3 }).grantFullAccess(web, {
      caBundle: { variable: 'SSL_CERT_FILE' },
    });
    const [{ resources, securityContext }] = chart.toJson().find(({ kind }) => kind === 'Deployment').spec.template
      .spec.initContainers;
    expect([resources.limits.cpu, resources.limits['ephemeral-storage'], securityContext.runAsUser]).toEqual([
      '1',
      limit,
      undefined,
    ]);
  },
);
