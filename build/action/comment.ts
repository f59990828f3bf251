// Source: https://docs.github.com/en/rest/issues/comments

/** The comments of a pull request. */
interface Thread {
  /** The URL of the repository in the API. */
  readonly api: string;
  readonly number: number;
  readonly token: string;
  /** Separates the comments of several steps. */
  readonly key: string;
}

const MOST_CHARACTERS = 65_000;
const PAGE = 100;

/** Replaces the action's comment. If there is none, it is created only for `isNews`. */
export async function keepComment(thread: Thread, text: string, isNews: boolean): Promise<void> {
  const mark = `<!-- cdk8s-data ${encodeURIComponent(thread.key).replaceAll('-', '%2D')} -->`;
  const shortened =
    text.length > MOST_CHARACTERS
      ? `${text.slice(0, text.lastIndexOf('\n', MOST_CHARACTERS))}\n\nThe summary of the job has the rest.\n`
      : text;
  const body = `${mark}\n${shortened}`;
  const id = await find(thread, mark);
  if (id !== undefined) await request(thread, 'PATCH', `issues/comments/${id}`, { body });
  else if (isNews) await request(thread, 'POST', `issues/${thread.number}/comments`, { body });
}

async function find(thread: Thread, mark: string): Promise<number | undefined> {
  for (let page = 1; ; page++) {
    const comments = (await request(
      thread,
      'GET',
      `issues/${thread.number}/comments?per_page=${PAGE}&page=${page}`,
    )) as { id: number; body?: string }[];
    const found = comments.find(({ body }) => body?.startsWith(mark));
    if (found || comments.length < PAGE) return found?.id;
  }
}

async function request({ api, token }: Thread, method: string, path: string, body?: object): Promise<unknown> {
  const headers = {
    'accept': 'application/vnd.github+json',
    'authorization': `Bearer ${token}`,
    'content-type': 'application/json',
  };
  const response = await fetch(`${api}/${path}`, {
    method,
    headers,
    body: body && JSON.stringify(body),
    signal: AbortSignal.timeout(30_000),
  });
  if (response.ok) return response.json();
  const hint = response.status === 403 ? '; the token needs pull-requests: write, which that of a fork never has' : '';
  throw new Error(`GitHub answered ${response.status}${hint}`);
}
