"""One psycopg connection, reopened once libpq has closed it. It prints as test/explore/clients/defaults/main.ts does."""

import os
import sys
import threading
import time

import psycopg2

threading.Thread(target=lambda: (sys.stdin.read(), os._exit(0))).start()
uri = os.environ["BINDING_libpq_uri" if sys.argv[1:] else "BINDING_uri"]
ca = os.memfd_create("ca")
os.write(ca, os.environ["BINDING_ca_crt"].encode())
connection, since = None, time.time()
print("pool-0 started", flush=True)
while True:
    try:
        if connection is None or connection.closed:
            connection = psycopg2.connect(uri, sslrootcert=f"/proc/self/fd/{ca}")
            connection.autocommit = True
        connection.cursor().execute("INSERT INTO explore VALUES (%s, 'x')", [f"load-{time.time_ns()}"])
        print("pool-0 ok", round((time.time() - since) * 1000), flush=True)
        since = time.time() + 0.1
    except psycopg2.Error as error:
        print("pool-0 error", *str(error).split(), flush=True)
    time.sleep(0.1)
