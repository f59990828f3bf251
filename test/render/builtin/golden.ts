import * as YAML from 'yaml';

/** The scripts of the init container. They have separate tests, so snapshots only show that they exist. */
const SCRIPTS = ['kube-api.sh', 'prepare.sh', 'prepare-voter.sh'];
const WIDTH = 170;

/** Formats objects as YAML for readers: each value that fits on a line is written on one line. */
export function golden(objects: any[]): string {
  return objects
    .map((object) => {
      const document = new YAML.Document(masked(object));
      YAML.visit(document, {
        Collection: (key, node) => {
          if (
            key !== null &&
            JSON.stringify(node.toJSON()).length <= WIDTH &&
            !JSON.stringify(node.toJSON()).includes('\\n')
          ) {
            node.flow = true;
          }
        },
      });
      return document.toString({ lineWidth: 0 });
    })
    .join('---\n');
}

function masked(object: any): any {
  const copy = JSON.parse(JSON.stringify(object));
  for (const name of SCRIPTS) {
    if (copy.data?.[name] !== undefined) copy.data[name] = `(src/render/builtin/scripts/${name})`;
  }
  const annotations = copy.spec?.template?.metadata?.annotations;
  if (annotations?.['cdk8s-data/files'] !== undefined) annotations['cdk8s-data/files'] = '(hash of the ConfigMap)';
  return copy;
}
