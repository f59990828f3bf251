// Whether a user with patterns can learn the name of another key or channel, with any command of the server.
import { declareValkeyUsers } from './declaration';
import { Valkey } from './valkey';
import { expected } from '../harness/guarantees/broken';
import { Figures } from '../harness/record';
import { Connection, Refused, Reply } from '../systems/valkey/connection';

/** Part of the names of the other user's key and channel. No command of the tested users contains it. */
const TOKEN = 'c0ffee';
const KEY = `session:${TOKEN}`;
const OWN_KEY = 'price:1';
const CHANNEL = `room:${TOKEN}`;

/** Each command is sent with each of these: cursors, patterns, the user's own key, options and scripts. */
const ARGUMENTS = [
  [],
  ['0'],
  ['*'],
  ['0', '10'],
  ['0', '0', '10'],
  ['0', 'MATCH', '*'],
  [OWN_KEY],
  [OWN_KEY, '0'],
  [OWN_KEY, 'BY', 'nosort', 'GET', 'session:*'],
  ['everything'],
  ['WITHCODE'],
  ['on', 'BCAST'],
  ...["'SCAN', 0", "'RANDOMKEY'", "'KEYS', '*'", "'PUBSUB', 'CHANNELS'"].map((call) => [
    `return redis.call(${call})`,
    '0',
  ]),
];

/** Returns the names of a command's subcommands, or its own: https://valkey.io/commands/command/ */
function commandNames(command: Reply): string[] {
  const [name, subcommands] = [command![0] as string, command![9] as Reply[]];
  return subcommands.length > 0 ? subcommands.flatMap(commandNames) : [name];
}

/** Whether a client gets a foreign name, as the answer to a command or as a message after a later write. */
async function revealsName(server: Valkey, user: string, owner: Connection, command: string[]): Promise<boolean> {
  // No command blocks on a key of the wrong type. RANDOMKEY finds the foreign key, unless the command has a key.
  await owner.send('FLUSHALL');
  await owner.send('MSET', KEY, 'secret', ...(command.includes(OWN_KEY) ? [OWN_KEY, '1'] : []));
  const client = await server.connect(user);
  try {
    // Messages need the protocol RESP3.
    client.write('HELLO', '3');
    client.write(...command);
    client.write('ECHO', 'done');
    await client.readUntil(/done|QUEUED|NOAUTH/);
    await owner.send('SET', KEY, 'changed');
    await owner.send('PUBLISH', CHANNEL, 'text');
    client.write('QUIT');
    return (await client.readUntil(new RegExp(TOKEN))).includes(TOKEN);
  } finally {
    client.close();
  }
}

/** Returns the commands that show a user a foreign name. */
async function findRevealing(server: Valkey, user: string, commands: string[]): Promise<string[]> {
  const owner = await server.connect('default');
  const revealing: string[] = [];
  try {
    for (const command of commands) {
      for (const words of ARGUMENTS.map((each) => [...command.split('|'), ...each])) {
        const verdict = await owner.send('ACL', 'DRYRUN', user, ...words).catch((error) => {
          if (error instanceof Refused) return 'malformed';
          throw error;
        });
        if (verdict !== 'OK' || !(await revealsName(server, user, owner, words))) continue;
        revealing.push(command);
        break;
      }
    }
  } finally {
    owner.close();
  }
  return revealing.sort();
}

/** The control is a user with the same patterns that is allowed the commands which list names. */
export async function hiddenNames(server: Valkey): Promise<Figures> {
  const listing = ['client|tracking', 'pubsub|channels', 'pubsub|shardchannels', 'randomkey', 'scan'];
  await server.load(
    declareValkeyUsers((db) => {
      const [reader, writer, control] = ['reader', 'writer', 'control'].map((name) => db.addUser(name));
      for (const user of [reader, control]) user.allowRead('price:*');
      writer.allowReadWrite('price:*');
      for (const user of [writer, control]) user.allowChannels('price:*');
      for (const command of listing) control.allowCommand(command);
    }),
  );
  const subscribers = await Promise.all(
    ['SUBSCRIBE', 'SSUBSCRIBE'].map(async (command) => {
      const subscriber = await server.connect('default');
      await subscriber.send(command, CHANNEL);
      return subscriber;
    }),
  );
  try {
    const admin = await server.connect('default');
    const table = (await admin.send('COMMAND').finally(() => admin.close())) as Reply[];
    const commands = table.flatMap(commandNames);
    const ofControl = await findRevealing(server, 'control', [...listing, 'eval']);
    expected(ofControl.length === listing.length + 1, `the control has learned names only with ${ofControl}`);
    for (const user of ['reader', 'writer']) {
      const revealing = await findRevealing(server, user, commands);
      expected(revealing.length === 0, `${user} learns a foreign name with ${revealing}`);
    }
    return { triedCommands: commands.length };
  } finally {
    for (const subscriber of subscribers) subscriber.close();
  }
}
