import { IConstruct } from 'constructs';
import { warn } from '../../core/guarantees/message';
import { addValidation } from '../../core/guarantees/validation';
import { memoize } from '../../core/manifests/lookups';
import { oncePerSynthesis } from '../../core/manifests/write/single-validation';
import { findSecretUses } from '../cluster/clients/missing-grants';

interface DeclaredSecret {
  readonly path: string;
  readonly name: string;
  readonly namespaces: Set<string>;
  readonly keys: string[];
}

/** One validation checks all generated Secrets of an app, so that each object is written once for it. */
const secretsOfApp = memoize<DeclaredSecret[], IConstruct>((root) => {
  const secrets: DeclaredSecret[] = [];
  const check = () => {
    for (const { record, object, use } of findSecretUses(root, secrets)) {
      if (use.name !== record.name || use.key === undefined || use.optional || record.keys.includes(use.key)) continue;
      warn('secret/missing-key', {
        path: record.path,
        what: `${object.kind} ${object.name}`,
        problem: `it reads the key '${use.key}', which is not generated, so its pods don't start unless you add that by hand`,
        change: `add '${use.key}': RandomValue.hex(32) to keys, in the format that the application needs`,
      });
    }
  };
  addValidation(root, oncePerSynthesis(check));
  return secrets;
});

/** Lets synthesis warn of workloads that read another key of a generated Secret than its declared ones. */
export function warnOfMissingKeys({ node }: IConstruct, name: string, namespaceName: string, keys: string[]): void {
  secretsOfApp(node.root).push({ path: node.path, name, namespaces: new Set([namespaceName]), keys });
}
