import { App, Chart } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { CONNECT, existing, MANAGE } from './declare';
import { ExistingPostgresProps } from '../../../../src';

interface Environment {
  readonly props?: Partial<ExistingPostgresProps>;
  readonly database?: string;
  readonly user?: string;
}

function synth(staging: Environment, production: Environment = {}): string {
  const app = new App();
  for (const [namespace, { props, database = 'orders', user }] of Object.entries({ production, staging })) {
    const chart = new Chart(app, namespace, { namespace });
    const db = existing(chart, { ...MANAGE, ...props });
    const web = new Deployment(chart, 'web', { containers: [{ image: 'web:1' }] });
    db.addDatabase(database).grantReadWrite(web, { user: user === undefined ? undefined : db.addUser(user) });
  }
  return app.synthYaml();
}

test('two environments on one server need their own databases and users', () => {
  expect(() => synth({})).toThrow(/production\/db manages this database(.|\n )*addDatabase\('staging_orders'\)/);
  expect(() => synth({ database: 'staging_orders' })).toThrow(/manages this user(.|\n )*addUser\('staging-web'\)/);
  expect(() => synth({ database: 'staging_orders', user: 'staging-web' })).not.toThrow();
});

test.each([{ admin: undefined, ...CONNECT }, { host: 'staging.example.com' }, { port: 5432 }])(
  'the names are free with %j',
  (props) => expect(() => synth({ props })).not.toThrow(),
);

test("the names are free on each namespace's own Service", () => {
  const local = { props: { host: 'postgres' } };
  expect(() => synth(local, local)).not.toThrow();
});
