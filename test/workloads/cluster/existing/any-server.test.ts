import { Chart, Testing } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { DataServer, ExistingDataServerProps, Failure, Risk, Rule, ServerCa } from '../../../../src';
import { compareAccess } from '../../../../src/cli/access/changes';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { deployment, find, shop, variables } from '../../grantees/shop';

const HOST = 'search.example.com';
const secret = (name: string) => Secret.fromSecretName(Testing.chart(), 'secret', name);

function search(chart: Chart, props: Partial<ExistingDataServerProps> = {}) {
  return DataServer.existing(chart, 'search', {
    system: 'opensearch',
    host: HOST,
    port: 9200,
    ca: ServerCa.fromSecret(secret('search-ca')),
    login: { secret: secret('search-login') },
    ...props,
  });
}

const podOf = (chart: Chart, name = 'wiki') => find(chart, 'Deployment', name).spec.template.spec;
const variablesOf = (chart: Chart, name?: string) => variables(podOf(chart, name).containers[0]);

describe('a grant', () => {
  test('gives the address, the login and the CA, and needs no Job', () => {
    const chart = shop();
    const server = search(chart);
    server.grantConnect(deployment(chart));
    expect(variablesOf(chart)).toEqual({
      OPENSEARCH_HOST: HOST,
      OPENSEARCH_PORT: '9200',
      OPENSEARCH_USERNAME: 'search-login/username',
      OPENSEARCH_PASSWORD: 'search-login/password',
      OPENSEARCH_CA_FILE: '/etc/opensearch/search/trust/ca.crt',
    });
    expect(server.caFile).toBe(variablesOf(chart).OPENSEARCH_CA_FILE);
    expect(podOf(chart).volumes.flatMap((volume: any) => volume.secret?.secretName ?? [])).toEqual([
      'search-login',
      'search-ca',
    ]);
    expect(find(chart, 'Job')).toBeUndefined();
  });

  test('allows egress to all ports, in the declared ranges', () => {
    const chart = shop({ egress: {} });
    search(chart, { otherPorts: [9600, 9200], addresses: ['10.0.8.0/22'] }).grantConnect(deployment(chart));
    expect(find(chart, 'NetworkPolicy').spec.egress).toContainEqual({
      to: [{ ipBlock: { cidr: '10.0.8.0/22' } }],
      ports: [9200, 9600].map((port) => ({ port, protocol: 'TCP' })),
    });
  });

  test('takes a URL with the password from a Secret, which a Job in the image of bash writes', () => {
    const chart = shop();
    const environment = { SEARCH_URL: 'https://{encodedUsername}:{encodedPassword}@{host}:{port}' };
    search(chart).grantConnect(deployment(chart), { environment });
    const [secretName, key] = variablesOf(chart).SEARCH_URL.split('/');
    const files = Testing.synth(chart).find(({ data }) => data?.['connection-secrets']).data;
    expect(files['connection-secrets']).toBe(
      `${secretName} ${key} search-login:password:username =https://{encodedSecretUsername}:{encodedPassword}@${HOST}:9200;\n`,
    );
    expect(find(chart, 'Job').spec.template.spec.containers[0].image).toMatch(/library\/bash:/);
    expect(files['openssl-api.sh']).toContain('exec ssl_client');
  });

  test('gives a workload its own login, which a later grant keeps', () => {
    const chart = shop();
    const server = search(chart);
    const report = deployment(chart, 'report');
    server.grantConnect(deployment(chart));
    server.grantConnect(report, { login: { secret: secret('reader'), username: 'report' } });
    server.grantConnect(report, { environment: { TOKEN: '{password}' } });
    expect(variablesOf(chart, 'report')).toMatchObject({ OPENSEARCH_USERNAME: 'report', TOKEN: 'reader/password' });
    expect(variablesOf(chart).OPENSEARCH_PASSWORD).toBe('search-login/password');
  });

  test('refuses another login for a name, until it has its own userName', () => {
    const declare = (options = {}) => {
      const chart = shop();
      const server = search(chart);
      server.grantConnect(deployment(chart), { userName: 'report' });
      server.grantConnect(deployment(chart, 'report'), { login: { secret: secret('reader') }, ...options });
      return variablesOf(chart, 'report');
    };
    expect(declare).toThrow(/given 'report' another login[^]*userName: 'report-2'/);
    expect(declare({ userName: 'report-2' }).OPENSEARCH_PASSWORD).toBe('reader/password');
  });

  test('without TLS and a login needs both risks, and has only the address', () => {
    const declare = (...rules: Rule[]) => {
      const chart = shop();
      const acceptedRisks = rules.map((rule) => Risk.accept(rule, 'only policies protect it'));
      search(chart, { ca: undefined, plaintext: true, login: undefined, acceptedRisks }).grantConnect(
        deployment(chart),
      );
      return variablesOf(chart);
    };
    expect(() => declare(Rule.SECURITY_ENCRYPTED)).toThrow('Rule.SECURITY_AUTHENTICATED');
    expect(() => declare(Rule.SECURITY_AUTHENTICATED)).toThrow('Rule.SECURITY_ENCRYPTED');
    expect(declare(Rule.SECURITY_ENCRYPTED, Rule.SECURITY_AUTHENTICATED)).toEqual({
      OPENSEARCH_HOST: HOST,
      OPENSEARCH_PORT: '9200',
    });
  });

  test.each(['opensearch', 'cassandra', 'postgresql', 'kafka', 'valkey', 'flink'])(
    'on %s adds a right, and only restarts the workload',
    (system) => {
      const [previous, next] = [false, true].map((isGranted) => {
        const chart = shop();
        const [server, wiki] = [search(chart, { system }), deployment(chart)];
        if (isGranted) server.grantConnect(wiki);
        return Testing.synth(chart);
      });
      expect(compareAccess([{ name: '', previous, next }]).gained).toMatchObject([
        { system, server: 'shop/search', actions: ['connect'], unlimited: 'login' },
      ]);
      expect(decideVerdict(compareManifests(previous, next), []).worst).toBe('rolling restart');
    },
  );
});

test.each<[Partial<ExistingDataServerProps>, string, Partial<ExistingDataServerProps>]>([
  [{ system: 'OpenSearch' }, "system: 'opensearch'", { system: 'opensearch' }],
  [{ host: `https://${HOST}:9200` }, `host: '${HOST}'`, { host: HOST }],
  [{ otherPorts: [9600.5] }, 'otherPorts: [96', { otherPorts: [9600] }],
  [{ guarantees: { survives: Failure.ZONE } }, 'remove it', {}],
])('%j is refused with a fix', (props, fix, fixed) => {
  expect(() => search(shop(), props)).toThrow(fix);
  expect(search(shop(), fixed).host).toBe(HOST);
});
