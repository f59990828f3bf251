// A stage whose simulated API server also returns and patches the keys of Secrets and ConfigMaps.
import { IncomingMessage } from 'http';
import { text } from 'stream/consumers';
import { Stage } from '../../../grant-histories/stage';

const recode = (data: Record<string, string>, from: BufferEncoding, to: BufferEncoding) =>
  Object.fromEntries(Object.entries(data).map(([key, value]) => [key, Buffer.from(value, from).toString(to)]));

export class SecretStage extends Stage {
  protected override async answer(request: IncomingMessage): Promise<[status: number, body: object]> {
    const [, kind, nameInUrl] = /\/(secrets|configmaps)\/?(.*)/.exec(request.url!) ?? [];
    if (kind === undefined || nameInUrl.endsWith('-current')) return super.answer(request);
    const isSecret = kind === 'secrets';
    const objects = isSecret ? this.secrets : this.configMaps;
    const { metadata, data = {}, stringData } = JSON.parse((await text(request)) || '{}');
    const name = nameInUrl || metadata.name;
    const stored = objects.get(name);
    if (request.method === 'POST' ? stored : !stored) return [stored ? 409 : 404, {}];
    const merged = { ...stored, ...(isSecret ? recode(data, 'base64', 'utf8') : data), ...stringData };
    objects.set(name, merged);
    const answer = { metadata: { resourceVersion: '1' }, data: isSecret ? recode(merged, 'utf8', 'base64') : merged };
    return [request.method === 'POST' ? 201 : 200, answer];
  }
}
