import type { Process } from '../../../members/simulator/node.ts';

/** Whom a process of etcd understands, by its flags: what a simulated member is judged by that speaks TLS, or not yet. */

const flagOf = ({ command }: Process, name: string): string | undefined =>
  command.find((each) => each.startsWith(`--${name}=`))?.slice(name.length + 3);

/** Scheme and port. */
const placeOf = (url: string): string => {
  const { protocol, port } = new URL(url);
  return `${protocol}${port}`;
};

/** Whether clients have to come with TLS. */
export const wantsTls = (process: Process): boolean =>
  flagOf(process, 'listen-client-urls')?.startsWith('https:') ?? false;

/** Who of these cannot speak to whom, each listed under its address. */
export const deafAmong = (listed: { process: Process; url: string }[]): string[] =>
  listed.flatMap((one) =>
    listed.flatMap((other) => (one === other ? [] : (whyDeaf(one.process, other.process, other.url) ?? []))),
  );

/** Why the one cannot speak to the other, who is listed under this address; `undefined` where it can. */
function whyDeaf(one: Process, other: Process, url: string): string | undefined {
  const listens = flagOf(other, 'listen-peer-urls')?.split(',').map(placeOf);
  if (listens && !listens.includes(placeOf(url))) return `${other.name} does not listen at ${url}`;
  const isSecure = url.startsWith('https:');
  const [has, needs] = [one, other].map((each) => flagOf(each, 'peer-cert-file'));
  if (isSecure && has === undefined) return `${one.name} has no certificate to come to ${other.name} with`;
  return isSecure && has !== needs ? `${one.name} and ${other.name} trust different authorities` : undefined;
}
