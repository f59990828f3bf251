import { ChildProcess, spawn } from 'child_process';
import { once } from 'events';

const PROGRAM = `
  const server = require('net').createServer((socket) => socket.on('data', () => socket.end('S')).on('error', () => {}));
  server.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));`;

/** Starts a process that answers each request with one byte. After SIGSTOP its port still accepts connections. */
export async function startAnsweringServer(): Promise<{ server: ChildProcess; port: string }> {
  const server = spawn(process.execPath, ['-e', PROGRAM]);
  const [line] = await once(server.stdout, 'data');
  return { server, port: String(line).trim() };
}
