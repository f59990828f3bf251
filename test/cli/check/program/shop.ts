import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { App, AppProps, Chart, Size } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import {
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaClusterProps,
  KafkaVersion,
  OnPremProps,
  Platform,
} from '../../../../src';
import { Folders } from '../folders';

export interface Shop {
  readonly chart: Chart;
  readonly events: KafkaCluster;
  readonly web: Deployment;
}

/** The differences from the usual program. */
export interface ShopEdits {
  readonly kafka?: Partial<KafkaClusterProps>;
  readonly platform?: Partial<OnPremProps>;
  readonly app?: AppProps;
  readonly labels?: Record<string, string>;
  readonly image?: string;
  readonly lacksAudit?: boolean;
  readonly lacksGrant?: boolean;
  readonly more?: (shop: Shop) => void;
}

export const memory = (gibibytes: number) => ({ resources: { memory: { request: Size.gibibytes(gibibytes) } } });
export const storage = (gibibytes: number) => ({ storage: DataStorage.persistent(Size.gibibytes(gibibytes)) });

export function declareShop(edits: ShopEdits = {}): App {
  const app = new App(edits.app);
  Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34', ...edits.platform }).applyTo(app);
  const chart = new Chart(app, 'shop', { namespace: 'shop', labels: edits.labels });
  const web = new Deployment(chart, 'web', {
    metadata: { name: 'web' },
    containers: [{ image: edits.image ?? 'registry.example.com/web:1.0' }],
  });
  const events = new KafkaCluster(chart, 'events', {
    version: KafkaVersion.of('4.2.0'),
    replicas: 3,
    guarantees: { survives: Failure.ZONE },
    ...storage(100),
    ...memory(8),
    ...edits.kafka,
  });
  const orders = events.addTopic('orders', { partitions: 12 });
  if (!edits.lacksGrant) orders.grantProduce(web);
  if (!edits.lacksAudit) events.addTopic('audit', { partitions: 3 });
  edits.more?.({ chart, events, web });
  return app;
}

/** Two folders into which the shop is synthesized. */
export class ShopFolders extends Folders {
  public synthesize(side: string, edits: ShopEdits = {}): this {
    declareShop({ ...edits, app: { ...edits.app, outdir: join(this.home, side) } }).synth();
    return this;
  }

  public change(before: ShopEdits, after: ShopEdits): this {
    return this.synthesize('old', before).synthesize('new', after);
  }

  /** Edits the manifests of a side after synthesis. */
  public edit(side: string, change: (text: string) => string): this {
    const file = join(this.home, side, 'shop.k8s.yaml');
    const text = readFileSync(file, 'utf8');
    expect(change(text)).not.toBe(text);
    writeFileSync(file, change(text));
    return this;
  }
}
