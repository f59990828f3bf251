import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { warn } from '../guarantees/message';
import { addValidation } from '../guarantees/validation';
import { hasToken } from '../props/tokens';

/**
 * Warns at synthesis of replacements that no object contains. A new version of the library changes default images,
 * which would then be unpinned.
 */
export function warnOfUnusedReplacements(root: IConstruct, path: string, images: Record<string, string>): void {
  let checked = false;
  const validate = () => {
    if (checked) return;
    checked = true;
    const manifests = root.node
      .findAll()
      .filter(ApiObject.isApiObject)
      .map((object) => JSON.stringify(object.toJson()));
    for (const [image, replacement] of Object.entries(images)) {
      if (hasToken(replacement) || manifests.some((text) => text.includes(replacement))) continue;
      warn('image/unused-replacement', {
        path,
        what: `images['${image}']`,
        problem: 'no construct uses this image',
        change: 'remove it, or use the name that cdk8s-data images prints',
      });
    }
  };
  addValidation(root, validate);
}
