import { refuse } from '../../../core/guarantees/message';
import { formatValue } from '../../../core/props/values';

/**
 * A plugin that the workers download when their pod starts.
 */
export interface ConnectPlugin {
  /**
   * The HTTP or HTTPS address of a file that ends in `.jar`, `.zip`, `.tar.gz` or `.tgz`. The manifests contain it, so
   * it must not contain a password.
   */
  readonly url: string;
  /** The SHA-256 checksum of the file, as `sha256sum` prints it. A worker doesn't start with another file. */
  readonly sha256: string;
}

const PLUGIN_URL = /^https?:\/\/[^\s/@]+\/[^\s?#]+\.(jar|zip|tar\.gz|tgz)$/;
const EXAMPLE = "{ url: 'https://repo.example.com/s3-sink.zip', sha256: '...' }";

/**
 * Checks the prop `plugins`, and returns it with the checksums in lower case.
 * @throws if a plugin has no valid address or no checksum
 */
export function resolvePlugins(path: string, plugins: ConnectPlugin[] = []): ConnectPlugin[] {
  if (!Array.isArray(plugins)) {
    refuse({
      path,
      what: 'plugins',
      got: formatValue(plugins),
      expected: 'a list',
      change: `write plugins: [${EXAMPLE}]`,
    });
  }
  return plugins.map((plugin, index) => {
    const { url, sha256 } = plugin ?? {};
    if (typeof url !== 'string' || !PLUGIN_URL.test(url)) {
      const expected =
        'an HTTP or HTTPS address without a password or a query, of a file that ends in .jar, .zip, .tar.gz or .tgz';
      refuse({ path, what: `plugins[${index}].url`, problem: `it must be ${expected}`, change: `write ${EXAMPLE}` });
    }
    if (typeof sha256 !== 'string' || !/^[0-9a-f]{64}$/i.test(sha256)) {
      refuse({
        path,
        what: `plugins[${index}].sha256`,
        got: formatValue(sha256),
        expected: 'the 64 digits of a checksum, because the plugin runs with all credentials of the workers',
        change: `write the output of curl -fsSL ${url} | sha256sum`,
      });
    }
    return { url, sha256: sha256.toLowerCase() };
  });
}

/** Returns the variable from which start.sh reads the plugins. */
export function pluginVariables(plugins: ConnectPlugin[]): Record<string, string> {
  return plugins.length === 0 ? {} : { PLUGINS: plugins.map(({ url, sha256 }) => `${sha256} ${url}\n`).join('') };
}
