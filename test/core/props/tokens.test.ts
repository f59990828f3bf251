import { IResolver } from 'cdk8s';
import { ObjectStore, Platform } from '../../../src';
import { chartOn, collectWarnings, flink, Kind, KINDS, manifestsOf, postgres } from '../platform/stack';

const warnings = collectWarnings();

const DEPLOYED = {
  bucket: 'shop-state-1a2b',
  roleArn: 'arn:aws:iam::111122223333:role/shop-9z8y',
  region: 'eu-central-1',
  image: '111122223333.dkr.ecr.eu-central-1.amazonaws.com/app:1.0',
  imageRegistry: '111122223333.dkr.ecr.eu-central-1.amazonaws.com',
};
type Values = typeof DEPLOYED;

/** The values before a deployment. `first`: the number of the first token. */
function tokens(kind: 'Token' | 'TfToken', first = 20): Values {
  const token = (at: number) => `\${${kind}[TOKEN.${first + at}]}`;
  const imageRegistry = `${token(3)}.dkr.ecr.${token(2)}.amazonaws.com`;
  return {
    bucket: token(0),
    roleArn: token(1),
    region: token(2),
    image: `${imageRegistry}/${token(4)}:1.0`,
    imageRegistry,
  };
}

/**
 * Like the resolvers for the AWS CDK and CDKTF, it resolves only the whole value of an output, and throws for other
 * texts with tokens.
 */
function resolverOf(outputs: Values, valueOf = (name: keyof Values) => DEPLOYED[name]): IResolver {
  return {
    resolve(context) {
      if (typeof context.value !== 'string' || !context.value.includes('Token[')) return;
      const name = (Object.keys(outputs) as (keyof Values)[]).find((one) => outputs[one] === context.value);
      if (name === undefined) throw new Error(`no output for ${context.value}`);
      context.replaceValue(valueOf(name));
    },
  };
}

function declare(
  kind: Kind,
  { bucket, roleArn, region, image, imageRegistry }: Values,
  ...resolvers: IResolver[]
): any[] {
  return manifestsOf(
    kind,
    { region, imageRegistry },
    { image, store: ObjectStore.s3({ bucket, roleArn, region }) },
    { resolvers },
  );
}

describe.each(KINDS)('%s', (kind) => {
  test.each(['Token', 'TfToken'] as const)(
    'with a resolver for %s has the manifests of the deployed values, including their hashes',
    (style) => {
      expect(declare(kind, tokens(style), resolverOf(tokens(style)))).toEqual(declare(kind, DEPLOYED));
    },
  );

  test('without a resolver keeps the tokens, and its hashes do not depend on their numbers', () => {
    const [first, second] = [20, 70].map((number) => JSON.stringify(declare(kind, tokens('Token', number))));
    if (kind !== 'strimzi') expect(first).toMatch(/\$\{Token\[TOKEN\.2\d\]\}/);
    expect(second.replace(/TOKEN\.7/g, 'TOKEN.2')).toBe(first);
  });

  test('is synthesized with a warning before the stack is deployed', () => {
    declare(
      kind,
      tokens('Token'),
      resolverOf(tokens('Token'), (name) => `Failed fetching value for output shop/${name}: Error: no stack`),
    );
    expect(warnings()).toContain('fix: deploy the stack, and synthesize again');
  });
});

test('the resolver is asked once for each value', () => {
  const valueOf = jest.fn((name: keyof Values) => DEPLOYED[name]);
  declare('postgres', tokens('Token'), resolverOf(tokens('Token'), valueOf));
  expect(valueOf.mock.calls.flat().sort()).toEqual(['bucket', 'imageRegistry', 'region', 'roleArn']);
});

test('a value without an output is resolved by the outputs of its tokens', () => {
  const chart = chartOn({}, { resolvers: [resolverOf(tokens('Token'))] });
  flink(chart, { store: ObjectStore.s3({ bucket: `${tokens('Token').bucket}-logs` }) });
  expect(JSON.stringify(chart.toJson())).toContain('s3://shop-state-1a2b-logs');
});

test('a missing output is named with its construct', () => {
  const store = ObjectStore.s3({ bucket: '${Token[TOKEN.99]}' });
  flink(chartOn({}, { resolvers: [resolverOf(tokens('Token'))] }), { store });
  expect(warnings()).toMatch(
    /^warning: shop\/fraud: \$\{Token\[TOKEN.99\]\}: .*\n {2}fix: declare a CfnOutput or TerraformOutput[^\n]*\n$/,
  );
});

test('the region of a stack without an env gets another hint, because no output helps', () => {
  flink(chartOn({ region: '${Token[AWS.Region.4]}' }, { resolvers: [resolverOf(tokens('Token'))] }), {});
  expect(warnings()).toMatch(/^.*\n {2}fix: give the stack an env.*\n$/);
});

test('the other clouds and the images of databases accept tokens', () => {
  const { bucket: token } = tokens('TfToken');
  expect(() => {
    ObjectStore.gcs({ bucket: token, serviceAccount: token });
    ObjectStore.abfs({ account: token, container: token, clientId: token });
    Platform.gke({ region: token, zones: ['a', 'b'] });
    Platform.aks({ region: token, zones: ['1', '2'] });
    Platform.eks({ region: 'eu-central-1', zones: [token], storageClass: token });
    postgres(chartOn(), {}, { image: token });
  }).not.toThrow();
});

test('a text that only resembles a token is refused', () => {
  expect(() => ObjectStore.s3({ bucket: '${BUCKET}' })).toThrow('bucket');
});
