#!/usr/bin/env python3
# The snapshot agent, see ../backup/agent.ts. Arguments: the port, and the file with the key and certificate.
# It runs in the data directory.

import glob
import hmac
import json
import os
import re
import shutil
import signal
import socket
import socketserver
import ssl
import subprocess
import sys
import tarfile
import threading
import time

port, pair = sys.argv[1:]
address = os.environ['POD_IP']
passwords = [os.environ.pop(which + 'MEMBERS_PASSWORD', '').encode() for which in ('', 'NEXT_', 'PREVIOUS_')]
asked_at, given_way, running, loading = {}, set(), {}, threading.Lock()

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
    # The archive is deterministic, so that a reader can resume at an offset. A piece is bytes, or the path of a file.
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

def is_filling(tag):
    # The rule of libs/members/backup/give-way.ts. A file takes space of its own once compaction has deleted its other link.
    files = [file.stat() for folder in folders_of(tag).values() for file in os.scandir(folder) if file.name.endswith('.db')]
    retained = sum(each.st_size for each in files if each.st_nlink == 1)
    return retained > 0 and retained >= shutil.disk_usage('data').free

def clear_harmful():
    while True:
        for tag in {os.path.basename(each) for each in glob.glob('data/*/*/snapshots/quorate-*')}:
            try:
                if is_filling(tag):
                    given_way.add(tag)
                if tag in given_way or time.monotonic() - asked_at.setdefault(tag, time.monotonic()) > 600:
                    clear(tag)
            except Exception as error:
                print('snapshot %s stays: %s' % (tag, error), file=sys.stderr)
        time.sleep(10)

class Request(socketserver.StreamRequestHandler):
    timeout = 600

    def setup(self):
        self.request.settimeout(self.timeout)
        # The first byte of a TLS handshake.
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
            given = asked.pop('password').encode()
            if not any(each and hmac.compare_digest(given, each) for each in passwords):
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
        # Unread input would reset the connection, and the response would be lost.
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
        if tag in given_way:
            raise Exception('snapshot %s was deleted, because it would fill the volume' % tag)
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
        # sstableloader takes the keyspace and table from the directory names.
        folder = os.path.join('loading', *map(word, table.split('.')))
        # A member loads one archive at a time, so an earlier loader is abandoned, and may hang.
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
                # No clients are served yet, so throttling is off.
                said = run('sstableloader', '--no-progress', '--throttle-mib', '0', '--inter-dc-throttle-mib', '0', '-f', 'conf/cassandra.yaml',
                           '-d', address, '-u', user['name'], '-pw', user['password'], folder)
                # sstableloader lists the files that it streams. It skips unreadable ones, such as those of a newer version, and still exits with 0.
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
threading.Thread(target=clear_harmful, daemon=True).start()
Server((address, int(port)), Request).serve_forever(None)
