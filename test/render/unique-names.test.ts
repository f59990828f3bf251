import { ApiObject, App, Chart, Size, YamlOutputType } from 'cdk8s';
import { DataStorage, KafkaCluster, KafkaExternalAccess, KafkaVersion, Platform } from '../../src';

function exposed(app: App, namespace: string, firstNodePort: number, platform?: Platform): KafkaCluster {
  return new KafkaCluster(new Chart(app, namespace, { namespace }), 'events', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(10)),
    externalAccess: KafkaExternalAccess.nodePort({ bootstrapHost: 'kafka.example.com', firstNodePort }),
    platform,
  });
}

describe('node ports', () => {
  test('that two clusters share are refused once, with the next free port', () => {
    const app = new App();
    exposed(app, 'shop', 30010);
    exposed(app, 'lab', 30012);
    const errors = app.node.findAll().flatMap(({ node }) => node.validate());
    expect(errors).toEqual([
      expect.stringMatching(
        /^lab\/events: node port 30012: got a port that shop\/events already uses, .*\n {2}fix: use ports from 30016 on \(firstNodePort\)/,
      ),
    ]);
  });

  test('that another Service of the app uses are refused', () => {
    const app = new App();
    exposed(app, 'shop', 30010);
    new ApiObject(new Chart(app, 'web'), 'service', {
      apiVersion: 'v1',
      kind: 'Service',
      spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30011 }] },
    });
    expect(() => app.synthYaml()).toThrow('web/service: node port 30011: got a port that shop/events already uses');
  });

  test('are compared again if a cluster is declared after a synthesis', () => {
    const app = new App();
    exposed(app, 'shop', 30010);
    app.synthYaml();
    expect(exposed(app, 'lab', 30012).node.validate()).toEqual([expect.stringContaining('node port 30012')]);
  });

  test('are compared again if a Service is declared after a synthesis', () => {
    const app = new App();
    const web = new Chart(app, 'web');
    exposed(app, 'shop', 30010);
    app.synthYaml();
    new ApiObject(web, 'service', {
      apiVersion: 'v1',
      kind: 'Service',
      spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30011 }] },
    });
    expect(() => app.synthYaml()).toThrow('shop/events: node port 30011: got a port that web/service already uses');
  });

  test('that follow one another are accepted', () => {
    const app = new App();
    exposed(app, 'shop', 30010);
    exposed(app, 'lab', 30014);
    expect(() => app.synthYaml()).not.toThrow();
  });

  test('may be the same in two Kubernetes clusters, each with its Platform', () => {
    const app = new App();
    exposed(app, 'shop', 30010, Platform.onPrem());
    exposed(app, 'lab', 30010, Platform.onPrem());
    expect(() => app.synthYaml()).not.toThrow();
  });

  test('may be the same for two protocols of one Service', () => {
    const app = new App();
    exposed(app, 'shop', 30010);
    const ports = ['TCP', 'UDP'].map((protocol) => ({
      name: protocol.toLowerCase(),
      port: 53,
      nodePort: 30053,
      protocol,
    }));
    new ApiObject(new Chart(app, 'dns'), 'service', {
      apiVersion: 'v1',
      kind: 'Service',
      spec: { type: 'NodePort', ports },
    });
    expect(() => app.synthYaml()).not.toThrow();
  });
});

describe('a file for each resource', () => {
  const errorsOf = (app: App) => app.node.findAll().flatMap(({ node }) => node.validate());
  const settings = (chart: Chart, namespace: string) =>
    new ApiObject(chart, namespace, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings', namespace } });

  function stages(yamlOutputType: YamlOutputType): App {
    const app = new App({ yamlOutputType });
    exposed(app, 'production', 30010);
    exposed(app, 'staging', 30020);
    return app;
  }

  test('two charts with the same cluster id are refused once, and the advised output type is accepted', () => {
    expect(errorsOf(stages(YamlOutputType.FILE_PER_RESOURCE))).toEqual([
      expect.stringMatching(
        /^staging\/events: yamlOutputType: FILE_PER_RESOURCE writes the file \S+ twice, so production\/events\/.* would be missing(.|\n )*FOLDER_PER_CHART_FILE_PER_RESOURCE/,
      ),
    ]);
    expect(errorsOf(stages(YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE))).toEqual([]);
  });

  test('an object of another namespace that would replace one of a cluster in the folder of its chart is refused', () => {
    const app = new App({ yamlOutputType: YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE });
    const chart = Chart.of(exposed(app, 'shop', 30010));
    new ApiObject(chart, 'alias', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'events-broker', namespace: 'web' },
    });
    expect(errorsOf(app)).toEqual([
      expect.stringMatching(/^shop\/alias: .*Service.events-broker twice(.|\n )*YamlOutputType.FILE_PER_CHART/),
    ]);
  });

  test('two objects of the program that share a file are refused', () => {
    const app = new App({ yamlOutputType: YamlOutputType.FILE_PER_RESOURCE });
    const chart = Chart.of(exposed(app, 'shop', 30010));
    settings(chart, 'web');
    settings(chart, 'lab');
    expect(errorsOf(app)).toEqual([
      expect.stringContaining('shop/lab: yamlOutputType: FILE_PER_RESOURCE writes the file ConfigMap.settings twice'),
    ]);
  });
});
