import { Sandbox } from './sandbox';

const pem = (text: string) => `-----BEGIN CERTIFICATE-----\n${text}\n-----END CERTIFICATE-----\n`;

let box: Sandbox;
beforeEach(() => {
  box = new Sandbox();
  box.command('java/bin/keytool', { when: '-importcert', run: `{ cat; echo next; } >> ${box.path('imported')}; exit` });
});
afterEach(() => box.remove());

function run(...files: string[]) {
  files.forEach((text, at) => box.write(`ca-${at}`, text));
  return box.run('render/builtin/scripts/java-trust.sh', { JAVA_HOME: box.path('java') }, [
    box.path('cacerts'),
    ...files.map((_, at) => box.path(`ca-${at}`)),
  ]);
}

test('each certificate of each file is imported under its own alias, after those of the image', () => {
  expect(run(`# the old CA\n${pem('old')}subject=new\n${pem('new')}`, pem('other')).code).toBe(0);
  expect(box.read('imported')).toBe(['old', 'new', 'other'].map((text) => `${pem(text)}next\n`).join(''));
  expect(box.calls().map((call) => /-importkeystore|private-\d/.exec(call)![0])).toEqual([
    '-importkeystore',
    'private-1',
    'private-2',
    'private-3',
  ]);
});

test('a file without a certificate is named', () => {
  expect(run(pem('one'), 'an access key')).toMatchObject({
    code: 1,
    out: expect.stringContaining('ca-1 has no certificate in PEM format'),
  });
});

test('the error of keytool ends the container', () => {
  box.command('java/bin/keytool', { when: '-importcert', out: 'Input not an X.509 certificate', code: 1 });
  expect(run(pem('broken'))).toMatchObject({ code: 1, out: expect.stringContaining('Input not an X.509 certificate') });
});
