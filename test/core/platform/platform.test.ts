import { App, Chart, Duration } from 'cdk8s';
import { Construct } from 'constructs';
import { SitePlan } from '../../../src/core/plan';
import { Platform } from '../../../src/core/platform';

const aks = () => Platform.aks({ region: 'eastus', zones: ['1', '2', '3'], kubernetesVersion: '1.34' });
const eks = () =>
  Platform.eks({ region: 'us-east-1', zones: ['a', 'b', 'c'], kubernetesVersion: '1.34', storageClass: 'gp3' });
const gke = () => Platform.gke({ region: 'us-central1', zones: ['a', 'b', 'c'], kubernetesVersion: '1.34' });

describe('special nodes', () => {
  const resources = (platform: Platform) => platform._toSite().accelerators?.map(({ resource }) => resource);

  test('each platform has a list of its accelerators, and an unknown platform has none', () => {
    expect(resources(aks())).toEqual(['nvidia.com/gpu', 'amd.com/gpu']);
    expect(resources(eks())).toEqual(['nvidia.com/gpu', 'aws.amazon.com/neuron']);
    expect(resources(gke())).toEqual(['nvidia.com/gpu', 'google.com/tpu']);
    expect(resources(Platform.onPrem())).toEqual(['nvidia.com/gpu', 'amd.com/gpu']);
    expect(resources(Platform.of(new App()))).toBeUndefined();
  });

  test('spot nodes are selected by the labels of the platform, or by spotLabels', () => {
    const karpenter = { 'karpenter.sh/capacity-type': 'spot' };
    expect(aks()._toSite().interruptible).toMatchObject({
      labels: { 'kubernetes.azure.com/priority': 'spot' },
      taints: [{ key: 'kubernetes.azure.com/scalesetpriority', value: 'spot', effect: 'NoSchedule' }],
    });
    expect(gke()._toSite().interruptible?.labels).toEqual({ 'cloud.google.com/gke-spot': 'true' });
    expect(eks()._toSite().interruptible?.labels).toEqual({ 'eks.amazonaws.com/capacityType': 'SPOT' });
    expect(
      Platform.eks({ region: 'us-east-1', storageClass: 'gp3', spotLabels: karpenter })._toSite().interruptible?.labels,
    ).toEqual(karpenter);
    expect(Platform.onPrem()._toSite().interruptible).toBeUndefined();
    expect([aks(), gke(), eks()].map((platform) => platform._toSite().interruptible?.noticeSeconds)).toEqual([
      30, 15, 120,
    ]);
    const told = Platform.onPrem({ spotLabels: karpenter, spotNotice: Duration.seconds(90) });
    expect(told._toSite().interruptible).toEqual({ labels: karpenter, noticeSeconds: 90 });
    expect(() => Platform.onPrem({ spotNotice: Duration.seconds(90) })).toThrow(
      'Platform.onPrem: spotNotice: got 90 seconds, expected spotLabels too, because the platform has no known spot nodes',
    );
    expect(() => Platform.gke({ region: 'us-central1', spotNotice: Duration.seconds(0) })).toThrow(
      'Platform.gke: spotNotice: got 0 s, expected whole seconds, 1 or more',
    );
    expect(Platform.onPrem({ spotLabels: karpenter })._toSite().interruptible).toEqual({ labels: karpenter });
  });
});

describe('the plan of a platform', () => {
  test('AKS: zones consist of the region and a number, and disks are premium', () => {
    expect(aks()._toSite()).toEqual({
      platform: 'aks',
      region: 'eastus',
      kubernetesMinor: 34,
      zones: ['eastus-1', 'eastus-2', 'eastus-3'],
      zoneLabel: 'topology.kubernetes.io/zone',
      hostLabel: 'kubernetes.io/hostname',
      drainSeconds: 600,
      storageClass: 'managed-csi-premium',
      volumesFollowPods: true,
      loadBalancers: expect.anything(),
      interruptible: expect.anything(),
      storage: expect.anything(),
      identityAnnotations: ['azure.workload.identity/client-id'],
      accelerators: expect.anything(),
    });
  });

  test('EKS: zones consist of the region and a letter, and disks have the declared storage class', () => {
    expect(eks()._toSite()).toMatchObject({
      platform: 'eks',
      zones: ['us-east-1a', 'us-east-1b', 'us-east-1c'],
      drainSeconds: 600,
      storageClass: 'gp3',
    });
  });

  test('GKE: zones consist of the region, a hyphen and a letter, and disks are SSDs', () => {
    expect(gke()._toSite()).toMatchObject({
      platform: 'gke',
      zones: ['us-central1-a', 'us-central1-b', 'us-central1-c'],
      drainSeconds: 600,
      storageClass: 'premium-rwo',
    });
  });

  test('on premises: only the declared values are set', () => {
    expect(Platform.onPrem()._toSite()).toEqual({
      platform: 'on-prem',
      zones: [],
      zoneLabel: 'topology.kubernetes.io/zone',
      hostLabel: 'kubernetes.io/hostname',
      volumesFollowPods: true,
      loadBalancers: {},
      accelerators: expect.anything(),
    });
    expect(
      Platform.onPrem({
        zones: ['Rack_1', 'Rack_2'],
        zoneLabel: 'example.com/rack',
        hostLabel: 'example.com/machine',
        storageClass: 'fast',
        volumesFollowPods: false,
        drainLimit: Duration.minutes(5),
      })._toSite(),
    ).toEqual({
      platform: 'on-prem',
      zones: ['Rack_1', 'Rack_2'],
      zoneLabel: 'example.com/rack',
      hostLabel: 'example.com/machine',
      storageClass: 'fast',
      volumesFollowPods: false,
      drainSeconds: 300,
      loadBalancers: {},
      accelerators: expect.anything(),
    });
  });

  test('full zone names give the same result as short ones', () => {
    expect(Platform.aks({ region: 'eastus', zones: ['eastus-1', '2'] })._toSite().zones).toEqual([
      'eastus-1',
      'eastus-2',
    ]);
    expect(
      Platform.eks({ region: 'us-east-1', zones: ['us-east-1a', 'b'], storageClass: 'gp3' })._toSite().zones,
    ).toEqual(['us-east-1a', 'us-east-1b']);
    expect(Platform.gke({ region: 'us-central1', zones: ['us-central1-a', 'b'] })._toSite().zones).toEqual([
      'us-central1-a',
      'us-central1-b',
    ]);
  });

  test('unusual zones are accepted: EKS local and wavelength zones, and regions with unusual names', () => {
    expect(
      Platform.eks({
        region: 'us-west-2',
        zones: ['a', 'us-west-2-lax-1a', 'us-west-2-wl1-las-wlz-1'],
        storageClass: 'gp3',
      })._toSite().zones,
    ).toEqual(['us-west-2a', 'us-west-2-lax-1a', 'us-west-2-wl1-las-wlz-1']);
    expect(Platform.eks({ region: 'us-gov-west-1', zones: ['a'], storageClass: 'gp3' })._toSite().zones).toEqual([
      'us-gov-west-1a',
    ]);
    expect(Platform.aks({ region: 'uksouth', zones: ['3'] })._toSite().zones).toEqual(['uksouth-3']);
    expect(Platform.aks({ region: 'westus2', zones: ['1'] })._toSite().zones).toEqual(['westus2-1']);
    expect(Platform.aks({ region: 'eastus2euap', zones: ['1'] })._toSite().zones).toEqual(['eastus2euap-1']);
    expect(Platform.gke({ region: 'northamerica-northeast1', zones: ['a'] })._toSite().zones).toEqual([
      'northamerica-northeast1-a',
    ]);
    expect(Platform.gke({ region: 'us-central1', zones: ['us-central1-ai1a'] })._toSite().zones).toEqual([
      'us-central1-ai1a',
    ]);
  });

  test('drainLimit replaces the usual limit of the platform', () => {
    expect(
      Platform.eks({ region: 'us-east-1', storageClass: 'gp3', drainLimit: Duration.hours(1) })._toSite().drainSeconds,
    ).toBe(3600);
  });

  test('a change of the plan does not change the platform', () => {
    const platform = aks();
    platform._toSite().zones.push('eastus-9');
    expect(platform._toSite().zones).toHaveLength(3);
  });
});

describe('a platform', () => {
  const refused: Array<[string, () => Platform, string]> = [
    [
      'a duplicate zone',
      () => Platform.aks({ region: 'eastus', zones: ['1', '2', 'eastus-1'] }),
      "Platform.aks: zones: got 'eastus-1' twice, expected different zones\n  fix: write each zone once, with the value of the node label",
    ],
    [
      'an empty zone on AKS',
      () => Platform.aks({ region: 'eastus', zones: ['1', ''] }),
      "Platform.aks: zones: got '', expected a zone of eastus, as its number or as eastus-<number>\n  fix: zones: ['1', '2', '3']",
    ],
    [
      'an empty zone on EKS',
      () => Platform.eks({ region: 'us-east-1', zones: [''], storageClass: 'gp3' }),
      "zones: got ''",
    ],
    ['an empty zone on GKE', () => Platform.gke({ region: 'us-central1', zones: [''] }), "zones: got ''"],
    [
      'an empty zone on premises',
      () => Platform.onPrem({ zones: [''] }),
      "Platform.onPrem: zones: got '', expected a value of the node label topology.kubernetes.io/zone",
    ],
    ['a zone that is not a valid label value', () => Platform.onPrem({ zones: ['rack 1'] }), "zones: got 'rack 1'"],
    [
      'the zone that AKS gives to nodes outside any zone',
      () => Platform.aks({ region: 'eastus', zones: ['0'] }),
      "zones: got '0'",
    ],
    [
      'a zone of another region on AKS',
      () => Platform.aks({ region: 'eastus', zones: ['eastus2-1'] }),
      "zones: got 'eastus2-1'",
    ],
    [
      'a zone of another region on EKS',
      () => Platform.eks({ region: 'us-east-1', zones: ['us-east-2a'], storageClass: 'gp3' }),
      "Platform.eks: zones: got 'us-east-2a', expected a zone of us-east-1, as its letter or its full name\n  " +
        "fix: write 'a' instead\n  or:  correct the region",
    ],
    [
      'a zone of a region with a longer name on EKS',
      () => Platform.eks({ region: 'us-east-1', zones: ['us-east-12a'], storageClass: 'gp3' }),
      "zones: got 'us-east-12a'",
    ],
    [
      'a zone ID on EKS',
      () => Platform.eks({ region: 'us-east-1', zones: ['use1-az1'], storageClass: 'gp3' }),
      "zones: got 'use1-az1'",
    ],
    [
      'a zone of another region on GKE',
      () => Platform.gke({ region: 'us-central1', zones: ['us-central2-a'] }),
      "Platform.gke: zones: got 'us-central2-a', expected a zone of us-central1, as its letter or its full name\n  " +
        "fix: write 'a' instead\n  or:  correct the region",
    ],
    [
      'a zone with another suffix on GKE',
      () => Platform.gke({ region: 'us-central1', zones: ['us-central1-a-b'] }),
      "zones: got 'us-central1-a-b'",
    ],
    [
      'a region without a zone on EKS',
      () => Platform.eks({ region: 'us-east-1', zones: ['us-east-1'], storageClass: 'gp3' }),
      "zones: got 'us-east-1'",
    ],
    [
      'a zone in the format of AWS on GKE',
      () => Platform.gke({ region: 'us-central1', zones: ['us-central1a'] }),
      "zones: got 'us-central1a'",
    ],
    [
      'the display name of an AKS region',
      () => Platform.aks({ region: 'East US' }),
      "Platform.aks: region: got 'East US', expected the region's name, in lower case and without spaces",
    ],
    [
      'a zone as the region on EKS',
      () => Platform.eks({ region: 'us-east-1a', storageClass: 'gp3' }),
      "region: got 'us-east-1a'",
    ],
    ['a zone as the region on GKE', () => Platform.gke({ region: 'us-central1-a' }), "region: got 'us-central1-a'"],
    [
      'an invalid version',
      () => Platform.aks({ region: 'eastus', kubernetesVersion: '34' }),
      "Platform.aks: kubernetesVersion: got '34'",
    ],
    [
      'a version that is too old',
      () => Platform.onPrem({ kubernetesVersion: '1.26' }),
      "Platform.onPrem: kubernetesVersion: got '1.26'",
    ],
    [
      'a storage class without a name',
      () => Platform.eks({ region: 'us-east-1', storageClass: '' }),
      "Platform.eks: storageClass: got ''",
    ],
    [
      'a storage class with capital letters',
      () => Platform.onPrem({ storageClass: 'Fast' }),
      "storageClass: got 'Fast'",
    ],
    [
      'a zone label with a space',
      () => Platform.onPrem({ zoneLabel: 'my rack' }),
      "Platform.onPrem: zoneLabel: got 'my rack'",
    ],
    [
      'a host label without a name',
      () => Platform.onPrem({ hostLabel: 'example.com/' }),
      "hostLabel: got 'example.com/'",
    ],
    [
      'a drain limit of 0 seconds',
      () => Platform.onPrem({ drainLimit: Duration.seconds(0) }),
      'Platform.onPrem: drainLimit: got 0 s, expected whole seconds, 1 or more\n  fix: drainLimit: Duration.minutes(10)',
    ],
    [
      'a drain limit of half a second',
      () => Platform.onPrem({ drainLimit: Duration.millis(500) }),
      'drainLimit: got 0.5 s',
    ],
  ];

  test.each(refused)('with %s is refused', (_, declare, message) => {
    expect(declare).toThrow(message);
  });
});

describe('applying a platform', () => {
  test('affects existing and later children', () => {
    const app = new App();
    const chart = new Chart(app, 'orders');
    const early = new Construct(chart, 'early');
    aks().applyTo(app);
    const late = new Construct(early, 'late');
    for (const scope of [app, chart, early, late]) {
      expect(Platform.of(scope)._toSite().platform).toBe('aks');
    }
  });

  test('overrides the platform of the parent, but not that of siblings', () => {
    const app = new App();
    const here = new Chart(app, 'here');
    const there = new Chart(app, 'there');
    gke().applyTo(there);
    aks().applyTo(app);
    expect(Platform.of(new Construct(here, 'x'))._toSite().platform).toBe('aks');
    expect(Platform.of(new Construct(there, 'x'))._toSite().platform).toBe('gke');
  });

  test('does not affect another app in the same process', () => {
    const one = new App();
    aks().applyTo(one);
    expect(Platform.of(new App())._toSite().platform).toBe('any');
  });

  test('is optional: the defaults fit any Kubernetes cluster', () => {
    expect(Platform.of(new App())._toSite()).toEqual({
      platform: 'any',
      zones: [],
      zoneLabel: 'topology.kubernetes.io/zone',
      hostLabel: 'kubernetes.io/hostname',
      drainSeconds: 600,
      volumesFollowPods: true,
    });
  });

  test('is refused for a construct that has a different platform, but can be repeated with the same one', () => {
    const chart = new Chart(new App(), 'orders');
    const platform = aks();
    platform.applyTo(chart);
    platform.applyTo(chart);
    expect(() => gke().applyTo(chart)).toThrow(
      'orders: platform: got a second platform, gke, expected only one for each construct, which already has aks',
    );
  });
});

describe('the same program on another platform', () => {
  /** Returns the values of a platform that determine how members are spread, stored and stopped. */
  function rendered(site: SitePlan) {
    return {
      topologyKey: site.zoneLabel,
      antiAffinityKey: site.hostLabel,
      zones: site.zones,
      claims: site.volumesFollowPods ? site.storageClass : 'unbound',
      grace: Math.min(900, site.drainSeconds ?? Infinity),
      schedulingGates: site.kubernetesMinor! >= 30,
    };
  }

  test('differs only in the zones and the storage class', () => {
    const onAks = rendered(aks()._toSite());
    for (const [platform, zones, claims] of [
      [eks(), ['us-east-1a', 'us-east-1b', 'us-east-1c'], 'gp3'],
      [gke(), ['us-central1-a', 'us-central1-b', 'us-central1-c'], 'premium-rwo'],
    ] as const) {
      expect(rendered(platform._toSite())).toEqual({ ...onAks, zones, claims });
    }
  });
});
