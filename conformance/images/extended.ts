// An image that adds files to another one, as a Dockerfile does with FROM and COPY.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'fs';
import { join } from 'path';
import { writeImage } from './image';
import { SuiteImage, TopLayer } from './suite-image';
import { artifact } from '../harness/artifacts/cache';
import { command } from '../harness/artifacts/command';

interface Extension extends TopLayer {
  /** The name of the image, with its tag. */
  readonly name: string;
  /** Further variables. */
  readonly env?: Record<string, string>;
}

/** Returns the image as a tar archive in the cache. */
export async function extendedImage(
  cacheName: string,
  from: SuiteImage,
  { name, env, inputs, fill }: Extension,
): Promise<string> {
  const base = await from.build();
  return join(
    await artifact({
      name: `image-${cacheName}`,
      title: name,
      inputs: [{ path: __filename }, base, JSON.stringify({ name, env }), ...inputs],
      make: async (folder) => {
        const work = mkdtempSync(join(folder, 'work-')),
          root = join(work, 'root');
        const read = (file: string) => JSON.parse(readFileSync(join(work, file), 'utf8'));
        mkdirSync(root);
        await fill(root);
        await command('chmod', ['-R', 'u=rwX,go=rX', root], { seconds: 60 });
        await command('tar', ['--extract', `--file=${base}`, `--directory=${work}`], { seconds: 900 });
        const [{ Config, Layers }]: { Config: string; Layers: string[] }[] = read('manifest.json');
        const { Entrypoint, Cmd, Env, User }: { Entrypoint: string[]; Cmd: string[]; Env: string[]; User: string } =
          read(Config).config;
        await writeImage(
          {
            name,
            layers: [...Layers.map((layer) => join(work, layer)), root],
            entrypoint: Entrypoint,
            cmd: Cmd,
            env: { ...Object.fromEntries(Env.map((variable) => variable.split(/=(.*)/))), ...env },
            user: User,
          },
          join(folder, 'image.tar'),
        );
        rmSync(work, { recursive: true });
      },
    }),
    'image.tar',
  );
}
