/**
 * The agent runs beside each member, because only a program in its pod has its files. It takes snapshots, sends them, and loads them.
 * It is written for the Python that `cqlsh` in Cassandra's image needs.
 *
 * A connection has one request: a line of JSON, with the password of members. The answer is a line of JSON, too. The files of a table
 * follow either line as a tar archive. `ask-agent.ts` is the other end.
 */

/** A snapshot takes more and more room. It goes when nobody has asked for it for so long, in seconds. */
export const leaseSeconds = 600;

/** Its arguments: the port, and the file with its key and certificate. It runs in the data folder. */
export const agent = String.raw`
import glob, hmac, json, os, re, shutil, signal, socket, socketserver, ssl, subprocess, sys, tarfile, threading, time

port, pair = sys.argv[1:]
address, password = os.environ['POD_IP'], os.environ.pop('MEMBERS_PASSWORD')
asked_at, running, loading = {}, {}, threading.Lock()

def run(*words):
    program = subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)
    running[words[0]] = program
    said = program.communicate()[0].decode(errors='replace')
    if program.returncode:
        raise Exception('%s has failed: %s' % (words[0], end_of(said)))
    return said

def end_of(said):
    # Without Java's stack traces.
    return ' '.join(line for line in said.splitlines() if not line.startswith('\t'))[-1000:]

def word(text):
    if not re.fullmatch(r'\w[\w-]*', text):
        raise Exception('%r is no name' % text)
    return text

def archive(folder):
    # The same bytes each time, so that a reader can go on where it was cut off. A piece is bytes, or the path of a file.
    pieces = []
    for file in sorted(os.scandir(folder), key=lambda file: file.name):
        if file.is_file():
            head = tarfile.TarInfo(file.name)
            head.size = file.stat().st_size
            before, after = head.tobuf(tarfile.GNU_FORMAT), bytes(-head.size % 512)
            pieces += [(before, len(before)), (file.path, head.size), (after, len(after))]
    end = 1024 + -(size_of(pieces) + 1024) % tarfile.RECORDSIZE
    return pieces + [(bytes(end), end)]

def size_of(pieces):
    return sum(size for _, size in pieces)

def folders_of(tag):
    # Each table has a folder data/KEYSPACE/TABLE-ID.
    found = glob.glob('data/*/*/snapshots/' + word(tag))
    return {'%s.%s' % (each.split('/')[1], each.split('/')[2].rsplit('-', 1)[0]): each for each in found}

def clear(tag):
    run('nodetool', 'clearsnapshot', '-t', word(tag))
    asked_at.pop(tag, None)

def clear_forgotten():
    while True:
        for tag in {os.path.basename(each) for each in glob.glob('data/*/*/snapshots/quorate-*')}:
            try:
                if time.monotonic() - asked_at.setdefault(tag, time.monotonic()) > ${leaseSeconds}:
                    clear(tag)
            except Exception as error:
                print('snapshot %s stays: %s' % (tag, error), file=sys.stderr)
        time.sleep(${leaseSeconds / 10})

class Request(socketserver.StreamRequestHandler):
    timeout = ${leaseSeconds}

    def setup(self):
        self.request.settimeout(self.timeout)
        # So TLS begins.
        if self.request.recv(1, socket.MSG_PEEK) == b'\x16':
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(pair)
            self.request = context.wrap_socket(self.request, server_side=True)
        super().setup()

    def finish(self):
        super().finish()
        self.request.close()

    def say(self, **words):
        self.request.sendall(json.dumps(words).encode() + b'\n')

    def handle(self):
        try:
            asked = json.loads(self.rfile.readline(1 << 20))
            if not password or not hmac.compare_digest(asked.pop('password').encode(), password.encode()):
                raise Exception('that is not the password of members')
            if 'tag' in asked:
                asked_at[asked['tag']] = time.monotonic()
            pieces = getattr(self, 'do_' + asked.pop('do'))(**asked)
        except Exception as error:
            print('a request for snapshots has failed: %s' % error, file=sys.stderr)
            pieces = self.say(error=str(error))
        for piece, skipped in pieces or []:
            if isinstance(piece, bytes):
                self.request.sendall(piece[skipped:])
                continue
            with open(piece, 'rb') as file:
                file.seek(skipped)
                shutil.copyfileobj(file, self.wfile, 1 << 18)
        # What is left unread would reset the connection, and take the answer with it.
        while self.rfile.read(1 << 16):
            pass

    def do_take(self, tag, keyspaces):
        run('nodetool', 'snapshot', '-t', word(tag), *map(word, keyspaces))
        found = folders_of(tag).items()
        self.say(tables={name: size_of(archive(each)) if glob.glob(each + '/*-Data.db') else 0 for name, each in found})

    def do_keep(self, tag):
        self.say()

    def do_clear(self, tag):
        clear(tag)
        self.say()

    def do_read(self, tag, table, offset):
        folder = folders_of(tag).get(table)
        if not folder:
            raise Exception('snapshot %s of %s is gone' % (tag, table))
        pieces, rest = archive(folder), []
        for piece, size in pieces:
            if offset < size:
                rest.append((piece, max(0, offset)))
            offset -= size
        self.say(sizeBytes=size_of(pieces))
        return rest

    def do_load(self, table, user):
        # By the names of these folders sstableloader knows the table.
        folder = os.path.join('loading', *map(word, table.split('.')))
        # A member is given one archive at a time. So nobody waits for the one before, which may hang.
        before = running.get('sstableloader')
        if before and before.poll() is None:
            os.killpg(before.pid, signal.SIGKILL)
        with loading:
            try:
                os.makedirs(folder, exist_ok=True)
                with tarfile.open(fileobj=self.rfile, mode='r|') as files:
                    for head in files:
                        with open(os.path.join(folder, os.path.basename(head.name)), 'wb') as file:
                            shutil.copyfileobj(files.extractfile(head), file, 1 << 18)
                # No client is served yet, so it need not hold back.
                said = run('sstableloader', '--no-progress', '--throttle-mib', '0', '--inter-dc-throttle-mib', '0', '-f', 'conf/cassandra.yaml',
                           '-d', address, '-u', user['name'], '-pw', user['password'], folder)
                # It names the files that it sends. It passes over those that it cannot read, as of a newer version, and ends well.
                if 'Skipping' in said or any(name not in said for name in os.listdir(folder) if name.endswith('-Data.db')):
                    raise Exception('sstableloader has left out files of %s, which may be of a newer version: %s' % (table, end_of(said)))
            finally:
                shutil.rmtree('loading', ignore_errors=True)
        self.say()

class Server(socketserver.ThreadingTCPServer):
    address_family = socket.AF_INET6 if ':' in address else socket.AF_INET
    allow_reuse_address = daemon_threads = True

    def handle_error(self, request, client):
        print('a request for snapshots broke off: %s' % sys.exc_info()[1], file=sys.stderr)

shutil.rmtree('loading', ignore_errors=True)
threading.Thread(target=clear_forgotten, daemon=True).start()
Server((address, int(port)), Request).serve_forever(None)
`;
